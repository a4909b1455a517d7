import { expect, test } from 'vitest'
import { cardOf } from '../../protocol/health/findings/finding'
import { advanceAlerts } from './advance-alerts'
import { markAlertSent } from './alert-state'

/** Builds an incident from its subject. `feed<chain` is a symptom of `chain`, and `chain?` only waits for proof that it has ended. */
function incidentOf(word: string, nowMs: number) {
  const [subject, cause] = word.replace('?', '').split('<')
  const finding = {
    subject,
    level: 'failing',
    card: cardOf(cause ?? subject),
    isSymptom: cause !== undefined,
    isEnding: word.endsWith('?'),
  }
  return { subject, code: subject, sinceMs: nowMs, finding }
}

/** Scans at each minute that is a key of `scans`, and lists the messages that are sent. */
function play(scans: Record<number, string>) {
  const sent: string[] = []
  let stored = []
  for (const [minute, words] of Object.entries(scans)) {
    const nowMs = (1_000 + Number(minute)) * 60_000
    const incidents = (words.match(/\S+/g) ?? []).map((word) => incidentOf(word, nowMs))
    stored = advanceAlerts(stored, incidents, nowMs).map(({ alert, isDue }) => {
      if (isDue) sent.push(`${minute}: ${alert.subject} ${alert.state === 'new' ? 'fails' : 'recovers'}`)
      return isDue ? markAlertSent(alert, nowMs) : alert
    })
  }
  return sent
}

test.each([
  ['a cause with a symptom', { 0: 'chain feed<chain', 1: 'chain feed<chain', 2: '' }, ['0: chain fails', '2: chain recovers']],
  [
    'two unrelated causes',
    { 0: 'chain safe', 1: 'safe', 2: '' },
    ['0: chain fails', '0: safe fails', '1: chain recovers', '2: safe recovers'],
  ],
  ['a symptom that ends soon after its cause', { 0: 'chain feed<chain', 1: 'feed', 2: '' }, ['0: chain fails', '2: chain recovers']],
  [
    'a symptom that outlasts its cause',
    { 0: 'chain feed<chain', 1: 'feed', 10: 'feed', 11: 'feed', 12: '' },
    ['0: chain fails', '11: feed fails', '12: chain recovers'],
  ],
  [
    'a cause that returns',
    { 0: 'chain', 1: '', 2: 'chain', 60: 'chain', 61: 'chain' },
    ['0: chain fails', '1: chain recovers', '61: chain fails'],
  ],
  [
    'a cause that returns with a new symptom, which its cooldown must not silence',
    { 0: 'chain', 1: '', 2: 'chain', 3: 'chain feed<chain' },
    ['0: chain fails', '1: chain recovers', '3: chain fails'],
  ],
  ['a cause that is already ending', { 0: 'chain?', 1: '' }, []],
])('the messages of %s', (_, scans, messages) => {
  expect(play(scans)).toEqual(messages)
})

const NOW_MS = 86_400_000
const storedOf = (subject, state, change) => ({ subject, code: subject, state, sinceMs: 0, toldMs: 1, tries: 0, nextMs: 0, ...change })
const foundOf = (word, change, sinceMs = 5) => {
  const incident = incidentOf(word, sinceMs)
  return { ...incident, finding: { ...incident.finding, ...change } }
}
const [CHAIN, FEED] = ['chain', 'feed'].map(cardOf)
const endedAgo = (subject, agoMs) => [storedOf(subject, 'over', { outage: cardOf(subject), nextMs: NOW_MS - agoMs })]
const toldFeed = (change) => storedOf('feed', 'told', { outage: FEED, toldMs: 6, ...change })
const stall = [foundOf('chain'), foundOf('feed<chain')]
const symptom = (change) => storedOf('feed', 'new', { outage: CHAIN, toldMs: null, ...change })

test.each([
  ['returns ten minutes after it ended', endedAgo('chain', 600_000), [foundOf('chain')], 'told', false],
  ['returns later, while its recovery still waits', endedAgo('chain', 600_001), [foundOf('chain')], 'new', true],
  ['is a run that only seems to return', endedAgo('chain', 600_001), [foundOf('chain', { runId: '0x01' })], 'told', false],
  ['is a feed that only seems to return', endedAgo('', 600_001), [foundOf('')], 'told', false],
  ['began before its symptom was announced', [toldFeed()], stall, 'told', false],
  ['began when its symptom was announced', [toldFeed({ toldMs: 5 })], stall, 'new', true],
  ['follows the alert about a lost source', [toldFeed({ code: 'source_gone' })], stall, 'new', true],
  ['has a symptom that an earlier release announced', [toldFeed({ toldMs: 1, outage: undefined })], stall, 'told', false],
  ['has a message that failed', [toldFeed(), storedOf('chain', 'new', { sinceMs: 5, tries: 1 })], stall, 'new', true],
  ['rests as part of its own outage', [storedOf('feed', 'rest', { outage: FEED, toldMs: NOW_MS - 1 })], [foundOf('feed')], 'new', false],
  ['rests as part of another outage', [storedOf('feed', 'rest', { outage: CHAIN, toldMs: NOW_MS - 1 })], [foundOf('feed')], 'new', true],
  ['was a symptom, and is only advice', [symptom()], [foundOf('feed', { level: 'advice' })], 'new', false],
  [
    'was a symptom whose runs failed only during the outage',
    [symptom({ nextMs: 600_007 })],
    [foundOf('feed', { failedMs: 7 })],
    'new',
    false,
  ],
  ['was a symptom whose runs failed after it', [symptom({ nextMs: 600_007 })], [foundOf('feed', { failedMs: 8 })], 'new', true],
])('the alert of a cause that %s', (_, stored, incidents, state, isDue) => {
  const own = advanceAlerts(stored, incidents, NOW_MS).find(({ alert }) => alert.subject === incidents[0].subject)
  expect([own.alert.state, own.isDue]).toEqual([state, isDue])
})

test('a cause that its symptom has announced starts no cooldown', () => {
  expect(advanceAlerts([toldFeed()], stall, NOW_MS).find(({ alert }) => alert.subject === 'chain').alert.toldMs).toBeNull()
})
