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
