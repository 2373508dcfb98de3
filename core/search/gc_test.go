package search

import _ "highwater/internal/testutil/lessgc"
