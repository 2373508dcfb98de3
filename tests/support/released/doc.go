// Package released gives tests the links and names that past releases published.
package released
