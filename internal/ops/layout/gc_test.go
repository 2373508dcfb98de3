package layout

import _ "highwater/internal/testutil/suite" // for its setting of the garbage collector
