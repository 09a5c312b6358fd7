package realm

import "reflect"

// This file calls a submission's methods even if their signatures differ slightly from the kit's interfaces. The
// course's tester calls them directly, so it accepts more signatures than an interface does: a parameter may have a
// named type, or be variadic, and a method may return results that the tester ignores.

// as is like a type assertion, but it also accepts those signatures. The type reflected must implement the interface.
func as[Methods any](value any) (methods Methods, is bool) {
	if methods, is = value.(Methods); is || value == nil {
		return methods, is
	}
	receiver, expected := reflect.ValueOf(value), reflect.TypeFor[Methods]()
	for i := range expected.NumMethod() {
		each := expected.Method(i)
		found := receiver.MethodByName(each.Name)
		if !found.IsValid() || !takesArguments(found.Type(), each.Type) || !givesResults(found.Type(), each.Type) {
			return methods, false
		}
	}
	return any(reflected{receiver}).(Methods), true
}

func takesArguments(found, expected reflect.Type) bool {
	required := found.NumIn() - boolToInt(found.IsVariadic())
	fits := required <= expected.NumIn()
	for i := range expected.NumIn() {
		if i < required {
			fits = fits && expected.In(i).AssignableTo(found.In(i))
		} else {
			fits = fits && found.IsVariadic() && expected.In(i).AssignableTo(found.In(required).Elem())
		}
	}
	return fits
}

func givesResults(found, expected reflect.Type) bool {
	for i := range expected.NumOut() {
		if found.NumOut() != expected.NumOut() || found.Out(i).Kind() != expected.Out(i).Kind() {
			return false
		}
	}
	return true
}

// reflected calls its receiver's methods by name.
type reflected struct{ receiver reflect.Value }

func (r reflected) call(name string, values ...any) []reflect.Value {
	args := make([]reflect.Value, len(values))
	for i, value := range values {
		args[i] = reflect.ValueOf(value)
	}
	return r.receiver.MethodByName(name).Call(args)
}

func (r reflected) Start(command any) (int, int, bool) {
	results := r.call("Start", command)
	return intOf(results[0]), intOf(results[1]), results[2].Bool()
}

func (r reflected) GetState() (int, bool) {
	results := r.call("GetState")
	return intOf(results[0]), results[1].Bool()
}

func (r reflected) CondInstallSnapshot(term, index int, snapshot []byte) bool {
	return r.call("CondInstallSnapshot", term, index, snapshot)[0].Bool()
}

func (r reflected) Snapshot(index int, snapshot []byte) { r.call("Snapshot", index, snapshot) }
func (r reflected) Kill()                               { r.call("Kill") }
func (r reflected) Get(key string) string               { return r.call("Get", key)[0].String() }
func (r reflected) Put(key, value string)               { r.call("Put", key, value) }
func (r reflected) Append(key, value string)            { r.call("Append", key, value) }
