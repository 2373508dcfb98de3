/* Two producers send N batches each to one broker, one at a time, and everything that is on the way
 * may arrive in any order: the model that BenchmarkOrders of package sim plays with real brokers.
 *
 *	spin -a -o1 -o2 -o3 -DN=8 orders.pml && gcc -O2 -DSAFETY -DNOREDUCE -o pan pan.c && ./pan -m1000000
 *
 * Both find 20,091 states for six batches each. A transition of SPIN changes 28 bytes, while one of
 * Highwater runs a producer and appends to a log.
 */
#ifndef N
#define N 6
#endif
#define request 0
#define answer 1
#define done 2

byte written[2];        /* batches of a producer in the log */
byte phase[2];          /* what of it is on the way */
byte number[2] = 1;     /* which request that is */
int order;              /* who wrote what: one bit a batch */
bit older, called;      /* whose message, and whose request, is the older one: what is due at the
                         * same moment has an order */

inline settle(i, o) {
	if
	:: phase[i] != done && phase[o] != done -> older = o
	:: else -> older = 0
	fi;
	if
	:: phase[i] != done && phase[o] != done && number[i] > 1 && number[o] > 1
	:: else -> called = 0
	fi
}

inline arrive(i, o) {
	d_step { phase[i] == request ->
		order = order * 2 + i;
		written[i]++;
		phase[i] = answer;
		settle(i, o)
	}
}

inline back(i, o) {
	d_step { phase[i] == answer ->
		if
		:: written[i] < N -> phase[i] = request; number[i]++; called = o
		:: else -> phase[i] = done; number[i] = 0
		fi;
		settle(i, o)
	}
}

active proctype world() {
end:	do
	:: arrive(0, 1)
	:: arrive(1, 0)
	:: back(0, 1)
	:: back(1, 0)
	od
}
