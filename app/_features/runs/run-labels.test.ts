import { describe, expect, it } from 'vitest'
import { foldRun, type RunEvent } from '@/engine/core'
import { sampleAddress, sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import { faultsOf, labelOfRun, labelOfStage, mainBrick, memberMarkers, memberState, orderMembers } from './run-labels'

const stageWords = (events: readonly RunEvent[]) => {
  const view = foldRun(events)
  return (['observe', 'agree', 'attest', 'settle', 'final'] as const).map((id) => labelOfStage(id, view, 'median'))
}

describe('a run in words', () => {
  it('says how each run ended', () => {
    const said = Object.fromEntries(Object.entries(sampleRuns).map(([name, events]) => [name, labelOfRun(foldRun(events)).text]))
    expect(said).toEqual({ settled: 'Settled', skipped: 'Skipped', refused: 'Refused', failed: 'Failed', cancelled: 'Cancelled' })
  })
  it('calls a run that only sent a message “Sent”', () => {
    const before = sampleRuns.skipped.slice(0, -1)
    const { runId, at } = before.at(-1)
    const events = [
      { type: 'effect.done', data: { node: 'notify', line: 'To Slack: hello' } },
      { type: 'run.ended', data: { end: 'settled', reason: 'Every run sends.' } },
    ].map((event, index) => ({ ...event, runId, at, seq: before.at(-1).seq + 1 + index }))
    expect(labelOfRun(foldRun([...before, ...events])).text).toBe('Sent')
  })
  it('says what a run that goes on is doing', () => {
    expect(labelOfRun(foldRun(sampleRuns.settled.slice(0, 1))).text).toBe('Due')
    expect(labelOfRun(foldRun(sampleRuns.settled.slice(0, 2))).text).toBe('Observing')
    expect(labelOfRun(foldRun(sampleRuns.settled.slice(0, -2))).text).toBe('Settling, waiting for finality')
  })
  it('says what each stage came to', () => {
    expect(stageWords(sampleRuns.settled)).toEqual([
      '6 of 7 responded',
      '5 of 7 within 0.0014\u00a0%',
      '6 signed, 5 needed',
      'block 34,118,207',
      '1 of 1 final',
    ])
  })
  it('does not say that the workers agree on one worker’s value', () => {
    const events = sampleRuns.settled.map((event) =>
      event.type === 'agreement.reached' ? { ...event, data: { ...event.data, judgements: {}, unverified: ['median'] } } : event,
    )
    expect(stageWords(events)[1]).toBe('6 of 7 answered')
  })
  it('gives the spread of the chosen value, and of no other', () => {
    const view = foldRun(sampleRuns.settled)
    const off = { eth: '-0.01', btc: '0.5', equal: '0', picked: '0.2' }
    const members = view.members.map((member) => ({ ...member, sight: { ...member.sight, off } }))
    const several = { ...view, members, agreement: { ...view.agreement, unverified: ['picked'] } }
    expect(['eth', 'btc', 'equal', 'picked', 'text'].map((brick) => labelOfStage('agree', several, brick))).toEqual([
      expect.stringMatching(/^5 of 7 within 0\.010*\s%$/),
      expect.stringMatching(/^5 of 7 within 0\.50*\s%$/),
      '5 of 7 agree',
      '5 of 7 answered',
      '5 of 7 agree',
    ])
  })
  it('says what was missing where a run stopped, and that the rest was not needed', () => {
    expect(stageWords(sampleRuns.refused).slice(1)).toEqual(['4 agree, 5 needed', 'not needed', 'not needed', 'not needed'])
  })
})

describe('the committee', () => {
  const view = foldRun(sampleRuns.settled)
  it('stands in the order of arrival, outliers and late ones last', () => {
    expect(orderMembers(view.members).map(({ city }) => city)).toEqual([
      'Frankfurt',
      'Helsinki',
      'Singapore',
      'Ashburn',
      'São Paulo',
      'Tokyo',
      'Johannesburg',
    ])
  })
  it('shows who lied, by how much, and who only signed late', () => {
    const squares = memberMarkers(view, 'median')
    expect(squares.find(({ id }) => id === sampleAddress(5))).toMatchObject({ state: 'out', detail: '+14.2000\u00a0%' })
    expect(squares.find(({ id }) => id === sampleAddress(6))?.state).toBe('late')
  })
  it('tells a worker that answered with a fault from one that came late', () => {
    const observation = {
      atMs: 0,
      observedAtMs: 0,
      tookMs: 1,
      hash: '0x',
      values: {},
      faults: { fetch: 'http_not_found', other: 'http_not_found' },
    }
    const faulty = { sight: { state: 'left', observation } } as const
    expect(faultsOf(faulty)).toBe('http_not_found')
    const [member] = view.members
    expect(member && memberState({ ...member, ...faulty })).toBe('none')
    expect(faultsOf({ sight: { state: 'left', observation: { ...observation, faults: {} } } })).toBeUndefined()
    expect(faultsOf({ sight: { state: 'silent' } })).toBeUndefined()
  })
  it('shows a worker that never answered as without part', () => {
    expect(memberMarkers(foldRun(sampleRuns.skipped), 'median').find(({ id }) => id === sampleAddress(6))?.state).toBe('none')
  })
})

it('is about the agree brick that carries a number', () => {
  expect(mainBrick(foldRun(sampleRuns.settled), (brick) => brick === 'median')).toBe('median')
  expect(mainBrick(foldRun([]), () => true)).toBeUndefined()
})
