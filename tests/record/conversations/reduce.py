#!/usr/bin/env python3
"""reduce.py DIRECTORY NAME [API...] prints a conversation from the request logs in DIRECTORY.

DIRECTORY/index is the output of Conversations. With APIs, such as Metadata, only those are printed.
"""
import json
import pathlib
import re
import sys

HOUSEKEEPING = {'ApiVersions', 'Metadata', 'BrokerHeartbeat', 'GetTelemetrySubscriptions'}
OMITTED = set('''throttleTimeMs minBytes maxBytes isolationLevel sessionId sessionEpoch
    forgottenTopicsData rackId rack preferredReadReplica clusterId listeners features logDirs
    isMigratingZkBroker host port partition partitionIndex index logAppendTimeMs recordErrors
    errorMessage enable2Pc keepPreparedTxn ongoingTxnProducerId ongoingTxnProducerEpoch'''.split())
ROW = '%2s %5s %-4s %-4s %-22s %-8s %s'


def millis(clock):
    hours, minutes, seconds = clock.split(':')
    return (int(hours) * 3600 + int(minutes) * 60 + float(seconds)) * 1000


def fields(body, topics):
    for name, value in body.items():
        if name in OMITTED or value is None or name.lower().endswith('errorcode') and value == 0:
            continue
        if name in ('topicId', 'name'):
            yield 'topic=' + topics.get(value, value)
        elif name == 'newIsrWithEpochs':
            yield name + '=' + ','.join('%(brokerId)d:%(brokerEpoch)d' % b for b in value)
        elif name in ('divergingEpoch', 'currentLeader'):
            yield from (name + '.' + field for field in fields(value, topics))
        elif isinstance(value, dict):
            yield from fields(value, topics)
        elif isinstance(value, list) and value and isinstance(value[0], dict):
            yield from (field for item in value for field in fields(item, topics))
        else:
            yield name + '=' + json.dumps(value, separators=(',', ':')).strip('"')


def messages(log, wanted):
    server = 'ctl' if log.stem == '100' else 'b' + log.stem
    for line in log.open():
        if 'Completed request:' not in line:
            continue
        entry = json.loads(line.split('Completed request:', 1)[1])
        header, request, response = entry['requestHeader'], entry['request'], entry['response']
        api = header['requestApiKeyName'].title().replace('_', '')
        skipped = api not in wanted if wanted else api in HOUSEKEEPING
        if skipped or header['clientId'] == 'admin' or (api, server) == ('Fetch', 'ctl'):
            continue
        broker = re.match(r'(?:broker-|AddPartitionsManager-client-)?(\d+)', header['clientId'])
        client = 'b' + broker[1] if broker else header['clientId']
        name = '%s v%d' % (api, header['requestApiVersion'])
        done = millis(line.split()[0])
        if api != 'Fetch' or request['topics']:
            yield done - entry['totalTimeMs'], client, server, name, 'request', request
        if response and (api != 'Fetch' or response['responses']):
            ready = done - entry['sendTimeMs'] - entry['responseQueueTimeMs']
            yield ready, server, client, name, 'response', response


def main(directory, name, *wanted):
    directory = pathlib.Path(directory)
    index = [line.split() for line in (directory / 'index').open()]
    topics = {words[1]: words[2] for words in index if words[:1] == ['topic']}
    start, end = next(map(millis, words[2:]) for words in index if words[:2] == ['window', name])
    rows = [row for log in directory.glob('*.log') for row in messages(log, wanted)
            if start <= row[0] <= end]
    rows.sort(key=lambda row: row[0])
    print(ROW % ('n', 'ms', 'from', 'to', 'api', 'kind', 'fields'))
    for n, (at, *columns, body) in enumerate(rows, 1):
        print((ROW % (n, round(at - rows[0][0]), *columns, ' '.join(fields(body, topics)))).rstrip())


if __name__ == '__main__':
    main(*sys.argv[1:])
