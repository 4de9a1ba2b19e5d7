package practice

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// command returns a child process that ends with ctx.
func command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.WaitDelay = time.Second
	endWithChildren(cmd)
	return cmd
}

// NeedGo returns an error that says what to install if there is no go command.
func (f Folder) NeedGo() error {
	if _, err := exec.LookPath("go"); err != nil {
		return f.errorf(i18n.New("the exercises need the Go toolchain, and PATH has no go command: install it from https://go.dev/dl/",
			"练习需要 Go 工具链，但 PATH 里没有 go 命令：请从 https://go.dev/dl/ 安装"))
	}
	return nil
}

// goCommand returns a go command for this machine that ignores any surrounding workspace
// and keeps its temporary files in scratch.
func (f Folder) goCommand(ctx context.Context, scratch string, args ...string) (*exec.Cmd, error) {
	cmd := command(ctx, "go", args...)
	cmd.Env = append(os.Environ(), "GOWORK=off", "GO111MODULE=on", "GOTMPDIR="+scratch, "GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH)
	return cmd, f.NeedGo()
}

// staleModule matches the go command's complaints about module files that lag behind the code.
var staleModule = regexp.MustCompile(`missing go.sum entry|updates to go.mod needed`)

// setupProblems are the go command's complaints that are not about the learner's code.
var setupProblems = []struct {
	pattern string
	advice  i18n.Text
}{
	{`requires go >?=|invalid go version|toolchain not available`,
		i18n.New("the Go toolchain is too old: install the current one from https://go.dev/dl/", "Go 工具链版本太旧：请从 https://go.dev/dl/ 安装新版")},
	{`replacement directory|replaced by`,
		i18n.New("lockstep's checkout has moved: correct the replace line in go.mod", "lockstep 的源码目录已不在原处：请修改 go.mod 里的 replace 行")},
	{`module cache|build cache|GOMODCACHE|GOCACHE`,
		i18n.New("Go has no usable cache: set GOMODCACHE and GOCACHE to writable folders", "Go 没有可用的缓存：请把 GOMODCACHE 和 GOCACHE 设为可写的目录")},
	{`GOPROXY|(Get "|reading )(https?|file)://|unknown revision|git ls-remote`,
		i18n.New("a module is not in Go's module cache and cannot be downloaded: check the network and GOPROXY", "Go 的模块缓存里缺少模块，而且无法下载：请检查网络和 GOPROXY")},
	{staleModule.String(),
		i18n.New("go.mod or go.sum is out of date: run go mod tidy in the exercise's folder", "go.mod 或 go.sum 需要更新：请在练习目录里运行 go mod tidy")},
}

// setupError explains why the go command failed.
func (f Folder) setupError(log string) error {
	for _, p := range setupProblems {
		if line := regexp.MustCompile(`.*(` + p.pattern + `).*`).FindString(log); line != "" {
			return f.errorf(i18n.New("%s (%s)", "%s（%s）"), p.advice.In(f.Lang), line)
		}
	}
	return f.errorf(i18n.New("the go command failed: %s", "go 命令执行失败：%s"), log)
}

const maxOutput = 4096 // bytes

// output keeps the beginning of what a child prints.
type output struct {
	kept []byte
	cut  bool
}

func (o *output) Write(p []byte) (int, error) {
	n := min(len(p), maxOutput-len(o.kept))
	o.kept, o.cut = append(o.kept, p[:n]...), o.cut || n < len(p)
	return len(p), nil
}

func (o *output) String() string {
	if o.cut {
		return string(o.kept) + "…"
	}
	return strings.TrimSpace(string(o.kept))
}

// buildLog splits the output of "go build -v" into progress and complaints.
type buildLog struct {
	folder     Folder
	partial    string
	packages   int
	complaints output
}

// coldBuild is the number of compiled packages that shows that Go's cache lacks the simulator's
// dependencies. After an edit, two packages are compiled.
const coldBuild = 50

func (b *buildLog) compiling() {
	activity := i18n.New("Compiling", "正在编译")
	if b.packages >= coldBuild {
		activity = i18n.New("Compiling the simulator once; this can take minutes", "首次编译模拟器，可能需要几分钟")
	}
	b.folder.report(activity, b.packages)
}

func (b *buildLog) Write(p []byte) (int, error) {
	lines := strings.Split(b.partial+string(p), "\n")
	b.partial = lines[len(lines)-1]
	for _, line := range lines[:len(lines)-1] {
		switch {
		case strings.HasPrefix(line, "go: downloading "):
			b.folder.report(i18n.New("Downloading modules", "正在下载模块"), 0)
		case !strings.ContainsAny(line, " \t"): // an import path
			b.packages++
			b.compiling()
		case !strings.HasPrefix(line, "# "):
			_, _ = b.complaints.Write([]byte(line + "\n"))
		}
	}
	return len(p), nil
}
