-- Wrappers for Lua built-ins that must convert errors raised in Rust, or must be restricted.
-- This chunk receives the originals, and returns their replacements.
local pcall, xpcall, resume, loadstring, to_pcall_error, to_lua_error, byte, concat, type, collect = ...

local function pcall_result(ok, err, ...)
  if ok then return ok, err, ... end
  return false, to_pcall_error(err)
end

local function resume_result(ok, err, ...)
  if ok then return ok, err, ... end
  return false, to_lua_error(err)
end

-- Compiled code is not accepted: it could be made to read and write any memory.
local function source(text, name)
  if type(text) == 'string' and byte(text, 1) == 27 then
    return nil, 'attempt to load compiled code'
  end
  return loadstring(text, name or text)
end

return {
  -- A script that stops the collector would stop it for all others too.
  collectgarbage = function(what, ...)
    what = what or 'collect'
    if what == 'collect' or what == 'count' or what == 'step' then return collect(what, ...) end
    return 0
  end,
  pcall = function(...) return pcall_result(pcall(...)) end,
  xpcall = function(body, handler)
    return xpcall(body, function(err) return handler(to_lua_error(err)) end)
  end,
  resume = function(...) return resume_result(resume(...)) end,
  loadstring = source,
  load = function(read, name)
    local parts = {}
    while true do
      local part = read()
      if part == nil or part == '' then break end
      if type(part) ~= 'string' then return nil, 'reader function must return a string' end
      parts[#parts + 1] = part
    end
    return source(concat(parts), name or '=(load)')
  end,
}
