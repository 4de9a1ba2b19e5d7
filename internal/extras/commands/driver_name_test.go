package commands

import (
	"strings"
	"testing"
)

func TestDriverFlags_nameAndSuffix(t *testing.T) {
	for _, tt := range []struct{ command, name, suffix string }{
		{"python3|driver.py", "python3 driver.py", " -- python3 driver.py"},
		{"java|-XX:+UseSerialGC|-cp|classes:dependency/*|Driver", "java Driver", " -- java -XX:+UseSerialGC -cp 'classes:dependency/*' Driver"},
		{"java|-cp|*|Driver", "java Driver", " -- java -cp '*' Driver"},
		{"node|some/folder/with/a/rather/long/name/driver.js|using", "node driver.js using", " -- node some/folder/with/a/rather/long/name/driver.js using"},
		{"sh|it's\x1b", `"sh it's\x1b"`, ` -- sh $'it\047s\033'`},
	} {
		d := &driverFlags{command: strings.Split(tt.command, "|")}
		if d.name() != tt.name || d.suffix() != tt.suffix {
			t.Errorf("%q: %s, %s", tt.command, d.name(), d.suffix())
		}
	}
}
