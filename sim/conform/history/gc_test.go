package history

import _ "highwater/tests/support/lessgc"
