package inspector_test

import _ "highwater/tests/support/lessgc"
