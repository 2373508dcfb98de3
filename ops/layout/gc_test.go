package layout

import _ "highwater/tests/support/lessgc"
