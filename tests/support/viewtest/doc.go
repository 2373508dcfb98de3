// Package viewtest plays stories of sim into moments, for the tests of the screens.
//
// Only tests import it.
package viewtest
