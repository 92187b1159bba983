### Messages for tutorial/logs/lines/modules.toml.

data-flushed = Keys are being deleted wholesale: by FLUSHALL or FLUSHDB, or before a master's data is loaded.
module-said = A module says something. What it means is in the documents of that module.
module-loaded = The server has loaded the module { $name }.
legacy-redis-module-found = A step in the work of a module or of the engine for scripts.
module-faulty = A module does something that this server does not allow or cannot do.
forked-debugging-eval = Somebody is debugging a Lua script (SCRIPT DEBUG).
