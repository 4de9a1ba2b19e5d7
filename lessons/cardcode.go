package lessons

import "fmt"

// cardScripts are the scripts of impl/plain/onredis, laid out for a narrow screen. A test
// holds them equal.
var cardScripts = map[string]string{
	"release.lua": `-- EVAL script 1 key owner
if redis.call("GET", KEYS[1]) == ARGV[1] then
  return redis.call("DEL", KEYS[1])
end
return 0`,
	"renew.lua": `-- EVAL script 1 key owner 30000
if redis.call("GET", KEYS[1]) == ARGV[1] then
  return redis.call("PEXPIRE", KEYS[1], ARGV[2])
end
return 0`,
}

// cardCode returns a Lua script or a Java snippet as a block of Markdown.
func cardCode(name string) (string, error) {
	if script, ok := cardScripts[name]; ok {
		return "```lua\n" + script + "\n```", nil
	}
	if snippet, ok := JavaSnippet(name); ok {
		return "```java\n" + snippet + "\n```", nil
	}
	return "", fmt.Errorf("%q is neither a script nor a Java snippet", name)
}
