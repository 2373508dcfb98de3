package api

import (
	"reflect"

	"highwater/core/key"
)

// MixFields hands every field of a value to a key. It serves consumer groups, whose keys need not
// be fast, nor equal for worlds that differ only in their numbering.
func MixFields(k *key.Key, value any) { mixValue(k, reflect.ValueOf(value)) }

func mixValue(k *key.Key, v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			mixValue(k, v.Field(i))
		}
	case reflect.Pointer, reflect.Interface:
		k.Bool(v.IsNil())
		if !v.IsNil() {
			mixValue(k, v.Elem())
		}
	case reflect.Slice:
		if v.Type().Elem() == reflect.TypeFor[byte]() {
			k.Bytes(v.Bytes())
			return
		}
		mixAll(k, v.Len(), func(i int) { mixValue(k, v.Index(i)) })
	case reflect.String:
		k.Text(v.String())
	case reflect.Bool:
		k.Bool(v.Bool())
	case reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		k.Int(int64(v.Uint()))
	default:
		if v.Type() == reflect.TypeFor[Time]() {
			k.Time(v.Int())
		} else {
			k.Int(v.Int())
		}
	}
}
