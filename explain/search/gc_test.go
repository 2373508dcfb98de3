package search

import _ "highwater/tests/support/lessgc"
