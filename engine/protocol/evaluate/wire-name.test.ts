import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import { tailProgram } from './bundle-programs'
import { evaluate } from './evaluate'
import { wireName } from './wire-name'

const catalogue = catalogueOf(bricks)
const head = { version: 1, kind: 'transform', part: 'head', config: {}, inputs: {} } as const
const median = (id: string, node: string, port: string): BundleStep => ({
  ...head,
  id,
  brick: 'median',
  kind: 'agree',
  part: 'frontier',
  inputs: { value: { node, port } },
})
const steps: BundleStep[] = [
  { ...head, id: 'check', brick: 'evm-read', kind: 'observe' },
  { ...head, id: 'table', brick: 'csv', config: { column: 'Gold' } },
  { ...head, id: 'pick', brick: 'json-select', config: { path: '$.rate' } },
  { ...head, id: 'change', brick: 'formula' },
  median('due', 'check', 'upkeepNeeded'),
  median('gold', 'table', 'value'),
  median('agreed', 'change', 'result'),
  { ...head, id: 'limit', brick: 'jump-limit', inputs: { value: { node: 'gold', port: 'value' } } },
  median('cycle', 'cycle', 'value'),
  {
    ...head,
    id: 'if',
    brick: 'condition',
    kind: 'flow',
    part: 'tail',
    config: { operator: 'gte', right: '-600' },
    inputs: { left: { node: 'agreed', port: 'value' } },
  },
]

it.each([
  ['due', 'upkeepNeeded'],
  ['gold', 'Gold'],
  ['limit', 'Gold'],
  ['pick', 'rate'],
  ['agreed', 'change'],
  ['cycle', undefined],
  ['absent', undefined],
])('names the value of %s %s', (node, name) => {
  expect(wireName({ node, port: 'value' }, steps, catalogue)).toBe(name)
})

it.each([
  ['list', '', 'the value'],
  ['list-2', '', 'the value'],
  ['rain', '', 'rain'],
  ['list', 'Rain in Nairobi', 'Rain in Nairobi'],
])('never names a value by a brick’s type: %s for the feed “%s” is “%s”', (id, description, name) => {
  const from = (node: string) => ({ value: { node, port: 'value' } })
  const plan: BundleStep[] = [
    { ...head, id, brick: 'list' },
    { ...head, id: 'bound', brick: 'bound', config: { outside: 'clamp' }, inputs: from(id) },
    median('median', 'bound', 'value'),
    { ...head, id: 'deviation', brick: 'deviation', kind: 'state', inputs: from('median') },
    { ...head, id: 'feed', brick: 'feed-write', kind: 'settle', config: { description }, inputs: from('deviation') },
  ]
  expect(wireName({ node: 'median', port: 'value' }, plan, catalogue)).toBe(name)
})

it('names the field of an event, even if it is called value', () => {
  const event: BundleStep = { ...head, id: 'chain-event', brick: 'chain-event', kind: 'trigger', part: 'trigger' }
  expect(wireName({ node: 'chain-event', port: 'value' }, [event], catalogue)).toBe('value')
})

it('lets a step after the agreement name a value that was read before it', async () => {
  const content: BundleContent = {
    format: 'phat.bundle/1',
    plan: { steps: steps.map((step) => (step.part === 'head' ? { ...step, kind: 'observe' } : step)) },
    types: { 'if.true': 'signal', 'if.false': 'signal' },
    permissions: { hosts: [], chainsRead: [], gatewayTrust: false },
    limits: { requests: 0, bytes: 0, timeMs: 0 },
    settlements: [],
  }
  const known = new Map([['agreed', { value: '-9.744' }]])
  const { traces } = await evaluate({ program: tailProgram(content, catalogue), known, host: {}, nowMs: 0, trigger: null })
  expect(traces.if).toMatchObject({ outputs: { true: true }, reason: 'change (-9.744) ≥ -600' })
})
