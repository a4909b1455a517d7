import { expect, test, vi } from 'vitest'
import * as dry from '../../analysis/dry-run/dry-run'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import * as due from '../../protocol/schedule/due'
import * as graphs from '../../workflow/bundle/graph-of-bundle'
import * as load from '../runs/load'
import * as state from '../runs/state'
import * as targets from '../runs/targets'
import { idOf } from '../testing/stand-ins.fixture'
import * as describeCall from './describe-call'
import { previewNextCalls } from './preview-calls'

const twin = { delivered: true, status: 'open', timeMs: 0, hash: '' }

test.each([
  ['a new call', {}, /would be pay\.$/],
  ['a call that Dedupe has forgotten', { twins: [twin] }, /It will not be made again/],
  ['an equal call without state', { text: 'interval call', twins: [twin] }, /It will be made again/],
  ['a call whose twin has reverted', { twins: [{ ...twin, delivered: false }] }, /would be pay\.$/],
  ['a call whose twin is accounted for', { twins: [{ ...twin, status: 'matched' }] }, /would be pay\.$/],
  ['a run that only writes a feed', { text: 'interval call, feed', node: 'feed1' }, /would make no call/],
  ['a run that fails', { kind: 'fail' }, /cannot be shown/],
  ['a form', { trigger: { form: {} } }, /values that you enter/],
  ['a webhook without a message', { trigger: { delivery: {} } }, /queue is empty/],
  ['a chain trigger without an event', { trigger: { watch: {} } }, /queue is empty/],
])(
  'the preview of %s',
  async (_, { text = 'interval dedupe call', twins = [], node = 'call0', kind = 'settle', trigger = {} }, sentence) => {
    const { content, terms } = workflowOf(text)
    vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle: { content }, terms })
    vi.spyOn(due, 'triggerOf').mockReturnValue(trigger)
    vi.spyOn(graphs, 'graphOfBundle').mockReturnValue({})
    vi.spyOn(targets, 'resolveTargets').mockReturnValue({})
    vi.spyOn(state, 'writerOf').mockResolvedValue(null)
    vi.spyOn(state, 'loadState').mockResolvedValue({})
    vi.spyOn(describeCall, 'describeCall').mockReturnValue('pay')
    vi.spyOn(dry, 'dryRun').mockImplementation(async ({ onOutcome }) => onOutcome({ kind, reports: [{ node, payload: '0x12' }] }) ?? {})
    const store = { state: async () => ({}), findUnknownCalls: async () => twins }
    expect(await previewNextCalls({ store, catalogue }, { deployment: idOf(1) })).toEqual([expect.stringMatching(sentence)])
  },
)
