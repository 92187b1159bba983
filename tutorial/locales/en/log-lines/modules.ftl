### Messages for tutorial/logs/lines/modules.toml.

data-flushed = A whole database is being emptied: by FLUSHALL or FLUSHDB, or before a master's data is loaded.
module-said = A module wrote this line. See that module's documentation.
module-loaded = The server has loaded the module { $name }.
legacy-redis-module-found = This is a routine message from a module or the scripting engine.
module-faulty = A module does something that this server does not allow or cannot do.
forked-debugging-eval = Somebody is debugging a Lua script (SCRIPT DEBUG).
