import { describe, expect, test } from 'vitest'
import { feedOf, oracle, sources } from '../../workflow/compile/feed-names/feeds.fixture'
import { payListGraph } from '../../workflow/compile/safe-calls.fixture'
import { payoutGraph, webhookGraph } from '../../workflow/upgrade/payout.fixture'
import { fallGuardsOf } from './fall-guards'
import { feedNameWarnings } from './feed-name-warnings'
import { listVersionConsequences } from './list-version-consequences'
import { listUnconfirmedLists } from './unconfirmed-lists'
import { brickOf, contentOf } from './version'
import { withConsequences } from './with-consequences'

const [compared, single] = [[{}, {}, {}], [{}]].map((guards) => contentOf(feedOf('TKN / USD', { a: sources('USD', guards) }, 'a.value')))
const [payout, webhook] = [payoutGraph(), webhookGraph()].map(contentOf)
const terms = { targets: {}, committee: { n: 4, minConfidence: 3 }, validityMs: 600_000 }
const onOperators = { committee: { operators: Array(4).fill({}) } }
const signing = (was, now, change = {}, running = {}) => ({
  was: { content: was, terms: { ...terms, ...running } },
  now: { content: now, terms: { ...terms, ...change } },
  feeds: [],
})
const listed = (...args) => listVersionConsequences(signing(...args), []).map(({ harm, code }) => `${harm} ${code}`)

test.each([
  ['a payout to operators', payout, onOperators, ['state changeover_final']],
  ['a payout to operators who carry its state', payout, { ...onOperators, carriesState: true }, []],
  ['a feed to operators', compared, onOperators, ['other changeover_final']],
  ['a feed to an empty state', compared, { stateFrom: 0 }, ['state state_reset']],
  [
    'a payout to an earlier state and fewer workers',
    payout,
    { stateFrom: 3, committee: { n: 1, minConfidence: 3 } },
    ['state state_reset', 'data committee_weak'],
  ],
])('moving %s', (_, content, change, expected) => {
  expect(listed(content, content, change)).toEqual(expected)
})

test('a standing risk is listed when it is new, and a trusted gateway also for approvers', () => {
  expect(listed(compared, single)).toContain('data single_source')
  expect([listed(single, single), listed(webhook, webhook)]).toEqual([[], []])
  expect(listed(webhook, webhook, {}, { approvers: {} })).toEqual(['data gateway_trusted'])
  expect(listed(payout, webhook)).toContain('data gateway_trusted')
})

test('a brick that this release lacks is listed first', () => {
  const steps = payout.plan.steps.map((step) => (step.id === 'pick' ? { ...step, version: 99 } : step))
  expect(listed(payout, { ...payout, plan: { steps } })[0]).toBe('consumers not_compared')
})

describe('a quote', () => {
  const renaming = signing(payout, contentOf(payoutGraph({ id: 'once' })))
  const warning = (code: string, node?: string) => ({ code, node, message: 'It is so.', remedy: '' })

  test('gets the consequences that it lacks, and asks to confirm only the severe ones', () => {
    const renamed = { id: 'once', formerId: 'dedupe' }
    expect(withConsequences([], renaming, [])).toMatchObject([
      { code: 'state_discarded', needsConfirmation: true, node: 'dedupe', renamed },
    ])
    const [weak] = withConsequences([], signing(payout, payout, { committee: { n: 1, minConfidence: 3 } }), [])
    expect([weak.harm, weak.needsConfirmation]).toEqual(['data', undefined])
  })

  test('repeats nothing that it already says about the same brick', () => {
    expect(withConsequences([warning('state_discarded', 'dedupe')], renaming, [])).toMatchObject([{ message: 'It is so.', harm: 'state' }])
    expect(withConsequences([warning('state_discarded', 'other')], renaming, [])).toHaveLength(2)
    expect(withConsequences([warning('approvers_shared_secret')], signing(webhook, webhook, {}, { approvers: {} }), [])).toHaveLength(1)
  })
})

test.each([
  [{ percent: '99' }, ['Jump limit']],
  [{ percent: '100' }, []],
  [{ percent: '', expectedMin: '1' }, ['Jump limit']],
  [{ percent: '', expectedMin: '0', expectedMax: '9' }, []],
])('whether a Jump limit with %j can hold a fall', (config, titles) => {
  const steps = compared.plan.steps.map((step) => (step.id === 'moved' ? { ...step, brick: 'jump-limit', version: 2, config } : step))
  expect(fallGuardsOf({ ...compared, plan: { steps } }).get('feed')).toEqual(titles)
})

test('a Bound can stop a fall, and a wrong name needs a confirmation', () => {
  const content = contentOf(feedOf('TKN / USD', { a: oracle('TKN/ETH'), b: ['bound', { min: '1' }, { value: 'a.price' }] }, 'b.value'))
  expect(fallGuardsOf(content).get('feed')).toEqual(['Bound'])
  expect([content, compared].map(feedNameWarnings)).toMatchObject([[{ needsConfirmation: true }], []])
})

test('a pay list counts as confirmed only with its current settings', () => {
  const current = contentOf(payListGraph('https://books.example'))
  const pay = current.plan.steps.find(({ id }) => id === 'pay')
  const confirmed = { ...brickOf(pay).data.payList(pay.config).reads, currency: [], idCase: 'mixed' }
  const planWith = (change) => ({ plan: { steps: [{ ...pay, config: { ...pay.config, ...change } }] } })
  const plans = [
    current,
    planWith({ confirmedList: { ...confirmed, id: 'row' } }),
    planWith({ confirmedList: confirmed }),
    planWith({ forEach: false }),
  ]
  expect(plans.map(listUnconfirmedLists)).toEqual([['pay'], ['pay'], [], []])
})
