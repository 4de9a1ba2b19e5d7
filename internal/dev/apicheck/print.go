package apicheck

import (
	"fmt"
	"go/types"
	"iter"
	"slices"
	"strings"
)

// A printer writes the types of one symbol. Unlike types.TypeString, it leaves out
// everything that may change freely: parameter names, aliases and internal paths.
type printer struct {
	*describer
	symbol string
	found  int // hidden types named after this symbol
}

func (d *describer) printer(symbol string) *printer { return &printer{describer: d, symbol: symbol} }

var channels = map[types.ChanDir]string{types.SendRecv: "chan", types.SendOnly: "chan<-", types.RecvOnly: "<-chan"}

func (p *printer) text(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Basic:
		return types.Typ[t.Kind()].String() // byte is uint8
	case *types.Named:
		return p.named(t)
	case *types.TypeParam:
		return fmt.Sprintf("$%d", t.Index())
	case *types.Pointer:
		return "*" + p.text(t.Elem())
	case *types.Slice:
		return "[]" + p.text(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), p.text(t.Elem()))
	case *types.Map:
		return "map[" + p.text(t.Key()) + "]" + p.text(t.Elem())
	case *types.Chan:
		return channels[t.Dir()] + " " + p.text(t.Elem())
	case *types.Signature:
		return "func" + p.typeParams(t.TypeParams()) + p.signature(t)
	case *types.Struct:
		return "struct{" + list(t.Fields(), func(f *types.Var) string { return f.Name() + " " + p.text(f.Type()) }) + "}"
	case *types.Interface:
		return p.iface(t, func(m *types.Func) string { return m.Name() + p.signature(m.Signature()) })
	default:
		return t.String()
	}
}

// outline describes an underlying type whose members have entries of their own. An
// interface that users can implement lists its methods, so that adding one is a change.
func (p *printer) outline(t types.Type) string {
	switch t := t.(type) {
	case *types.Struct:
		if anyUnexported(t.Fields()) {
			return "struct" + opaque
		}
		return "struct"
	case *types.Interface:
		if anyUnexported(t.Methods()) {
			return "interface" + sealed
		}
		return p.iface(t, (*types.Func).Name)
	}
	return p.text(t)
}

func (p *printer) iface(t *types.Interface, method func(*types.Func) string) string {
	if t.Empty() {
		return "any"
	}
	text := "interface{" + list(t.Methods(), method) + "}"
	if !t.IsMethodSet() {
		text += " of " + list(t.EmbeddedTypes(), p.text)
	}
	return text
}

// named returns the name of t. A hidden type is named after the first symbol that uses it.
func (p *printer) named(t *types.Named) string {
	if name := p.names[identity(t)]; name != "" {
		return name
	}
	name := p.names[identity(t.Origin())]
	switch {
	case !p.owns(t):
		name, _, _ = strings.Cut(identity(t), "[")
	case name == "":
		p.found++
		name = fmt.Sprintf("%s#%d", p.symbol, p.found)
		p.names[identity(t.Origin())] = name
		p.hidden = append(p.hidden, t.Origin())
	}
	return name + enclose("[", list(t.TypeArgs().Types(), p.text), "]")
}

func (p *printer) signature(s *types.Signature) string {
	variable := func(v *types.Var) string {
		if s.Variadic() && v == s.Params().At(s.Params().Len()-1) {
			return "..." + strings.TrimPrefix(p.text(v.Type()), "[]")
		}
		return p.text(v.Type())
	}
	return "(" + list(s.Params().Variables(), variable) + ")" + enclose(" (", list(s.Results().Variables(), variable), ")")
}

func (p *printer) typeParams(params *types.TypeParamList) string {
	param := func(t *types.TypeParam) string { return p.text(t) + " " + p.text(t.Constraint()) }
	return enclose("[", list(params.TypeParams(), param), "]")
}

func list[T any](items iter.Seq[T], text func(T) string) string {
	var texts []string
	for item := range items {
		texts = append(texts, text(item))
	}
	return strings.Join(texts, ", ")
}

func enclose(left, text, right string) string {
	if text == "" {
		return ""
	}
	return left + text + right
}

func anyUnexported[T types.Object](objects iter.Seq[T]) bool {
	return slices.ContainsFunc(slices.Collect(objects), func(obj T) bool { return !obj.Exported() })
}
