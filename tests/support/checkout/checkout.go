package checkout

import "os"

// Path leads from the package whose tests run to a file of the repository.
func Path(fromRoot string) string {
	const depthMax = 4
	up := ""
	for range depthMax {
		if _, err := os.Stat(up + "go.mod"); err == nil {
			break
		}
		up += "../"
	}
	return up + fromRoot
}
