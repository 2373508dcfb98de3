package logscan

import _ "highwater/tests/support/lessgc"
