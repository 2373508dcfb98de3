package logdir

import (
	"fmt"
	"io"
	"slices"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
)

// SettingsFile holds the settings that `audit -o` saves in a partition directory.
const SettingsFile = kafkaconfig.SavedName

const settingsMax = 1 << 20

// SavedSettings returns the content of a partition's SettingsFile, or nil if it has none.
func SavedSettings(files []inspect.File) ([]byte, error) {
	i := slices.IndexFunc(files, func(f inspect.File) bool { return f.Name == SettingsFile })
	switch {
	case i < 0:
		return nil, nil
	case files[i].Fault != "":
		return nil, fmt.Errorf("%s: %s", SettingsFile, files[i].Fault)
	case files[i].Size > settingsMax:
		return nil, fmt.Errorf("%s is larger than %d MiB", SettingsFile, settingsMax>>20)
	}
	data, err := io.ReadAll(io.NewSectionReader(files[i].Data, 0, files[i].Size))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", SettingsFile, err)
	}
	return data, nil
}

// WithoutSettings returns a partition's files without SettingsFile, which is not Kafka's.
func WithoutSettings(files []inspect.File) []inspect.File {
	return slices.DeleteFunc(slices.Clone(files),
		func(f inspect.File) bool { return f.Name == SettingsFile })
}
