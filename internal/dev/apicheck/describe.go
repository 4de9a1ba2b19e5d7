package apicheck

import (
	"go/types"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// Describe lists the API of m. Types keep the names that they have in released,
// wherever they are declared; released may be nil.
func (m Module) Describe(released API) API {
	d := describer{module: m.Path, names: map[string]string{}}
	d.walk(m.Packages, released.has) // released symbols name their types first
	d.walk(m.Packages, func(string) bool { return true })
	return d.api
}

type describer struct {
	module string
	names  map[string]string // name in the API by identity, for the module's own types
	hidden []*types.Named    // types that users can reach but cannot name
	wanted func(symbol string) bool
	api    API
}

// walk describes the wanted symbols and the hidden types that they lead to.
func (d *describer) walk(packages []*types.Package, wanted func(string) bool) {
	d.wanted, d.api = wanted, API{}
	objects := map[string]types.Object{}
	for _, pkg := range packages {
		path := strings.TrimPrefix(pkg.Path(), d.module+"/")
		d.api[path] = "package " + pkg.Name()
		for _, name := range pkg.Scope().Names() {
			if obj := pkg.Scope().Lookup(name); obj.Exported() && wanted(path+"."+name) {
				objects[path+"."+name] = obj
			}
		}
	}
	symbols := slices.Sorted(maps.Keys(objects))
	for _, symbol := range symbols {
		if t := d.declared(objects[symbol]); t != nil && d.names[identity(t)] == "" {
			d.names[identity(t)] = symbol
		}
	}
	for _, symbol := range symbols {
		d.object(symbol, objects[symbol])
	}
	for i := 0; i < len(d.hidden); i++ { // the list grows meanwhile
		t := d.hidden[i]
		d.definition(d.names[identity(t)], t, t.TypeParams())
	}
}

func identity(t *types.Named) string { return types.TypeString(t, nil) }

func (d *describer) owns(t *types.Named) bool {
	pkg := t.Obj().Pkg()
	return pkg != nil && strings.HasPrefix(pkg.Path()+"/", d.module+"/")
}

// declared returns the module's type that obj defines or is an alias of, or nil.
func (d *describer) declared(obj types.Object) *types.Named {
	_, isType := obj.(*types.TypeName)
	t, isNamed := types.Unalias(obj.Type()).(*types.Named)
	if !isType || !isNamed || !d.owns(t) {
		return nil
	}
	for i := range t.TypeArgs().Len() {
		if param, ok := t.TypeArgs().At(i).(*types.TypeParam); !ok || param.Index() != i {
			return t
		}
	}
	return t.Origin() // a generic alias that only passes its parameters on
}

func (d *describer) object(symbol string, obj types.Object) {
	p := d.printer(symbol)
	switch obj := obj.(type) {
	case *types.Const:
		d.api[symbol] = "const " + p.text(obj.Type()) + " = " + obj.Val().ExactString()
	case *types.Var:
		d.api[symbol] = "var " + p.text(obj.Type())
	case *types.Func:
		d.api[symbol] = p.text(obj.Type())
	case *types.TypeName:
		params := obj.Type().(interface{ TypeParams() *types.TypeParamList }).TypeParams()
		if t := d.declared(obj); t != nil && d.names[identity(t)] == symbol {
			d.definition(symbol, t, params)
		} else {
			d.api[symbol] = "type" + p.typeParams(params) + " = " + p.text(obj.Type())
		}
	}
}

// definition describes a type with its fields and methods.
func (d *describer) definition(symbol string, t *types.Named, params *types.TypeParamList) {
	p := d.printer(symbol)
	text := "type" + p.typeParams(params) + " " + p.outline(t.Underlying())
	if !types.Comparable(t) {
		text = incomparable + text
	}
	d.api[symbol] = text
	d.fields(symbol, t)
	d.methods(symbol, t, "method")
	d.methods(symbol, types.NewPointer(t), pointer+"method")
}

func (d *describer) methods(owner string, t types.Type, kind string) {
	for m := range types.NewMethodSet(t).Methods() {
		if symbol := owner + "." + m.Obj().Name(); m.Obj().Exported() && d.wanted(symbol) && !d.api.has(symbol) {
			d.api[symbol] = kind + d.printer(symbol).signature(m.Type().(*types.Signature))
		}
	}
}

func (d *describer) fields(owner string, t types.Type) {
	tags := map[*types.Var]reflect.StructTag{}
	collectFields(t, tags)
	byName := func(a, b *types.Var) int { return strings.Compare(a.Name(), b.Name()) }
	for _, field := range slices.SortedFunc(maps.Keys(tags), byName) {
		symbol := owner + "." + field.Name()
		selected, path, _ := types.LookupFieldOrMethod(t, true, nil, field.Name())
		if selected != field || !d.wanted(symbol) { // unexported, shadowed or ambiguous
			continue
		}
		text := "field " + d.printer(symbol).text(field.Type())
		if len(path) > 1 {
			text = promoted + text
		}
		if key, _, _ := strings.Cut(tags[field].Get("json"), ","); key != "" && key != field.Name() {
			text += ", JSON key " + key
		}
		d.api[symbol] = text
	}
}

// collectFields adds the fields of t and of all structs embedded in it.
func collectFields(t types.Type, tags map[*types.Var]reflect.StructTag) {
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		collectFields(t.Elem(), tags)
	case *types.Struct:
		for i := range t.NumFields() {
			field := t.Field(i)
			_, seen := tags[field]
			tags[field] = reflect.StructTag(t.Tag(i))
			if field.Embedded() && !seen {
				collectFields(field.Type(), tags)
			}
		}
	}
}
