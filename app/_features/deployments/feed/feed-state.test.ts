import { expect, test } from 'vitest'
import type { DeploymentTarget } from '@/app/_schemas'
import { deploymentWith } from '../deployment.fixture'
import { feedStateOf } from './feed-state'

const NOW = 1_000
const [forwarder, group, other, controller] = ['0x1', '0x2', '0x3', '0x4']
const control = { writer: group, controller, pendingMove: null }
const move = (change: object) => ({ control: { ...control, pendingMove: { writer: other, controller, state: 'waiting', ...change } } })
const withGroup = (change: object) => ({
  feedGroups: [{ chain: 'a', forwarder, state: 'active', control: { writer: forwarder }, ...change }],
})
const failing = (node: string) => ({ health: { failingFeeds: [{ node }] } })
const failsWith = (cause: string, chains = ['a'], failureStatuses = ['failed'], more = {}) => ({
  health: { state: 'failing', problem: { cause }, lastOutcome: 'failed', failureStatuses, ...more },
  targets: chains.map((chain) => ({ chain })),
  substrateTargets: [],
})

test.each<[string, string, object, object?]>([
  ['current', 'within its heartbeat', {}],
  ['late', 'past its own heartbeat, although the deployment is healthy', { staleAtMs: NOW }],
  ['on_demand', 'without a heartbeat', { staleAtMs: undefined }],
  ['absent', 'before its first report', { now: { state: 'absent' }, control: null }],
  ['unknown', 'if the chain does not respond', { now: { state: 'unknown' } }],
  ['unknown', 'if its group cannot be read', {}, withGroup({ state: 'unknown', control: null })],
  ['moved', 'with a fresh value of another writer', { control: { ...control, writer: other } }],
  ['not_moved', 'while the forwarder, and not the group, is its writer', { isInherited: true, control: { ...control, writer: forwarder } }],
  ['moving', 'during a move', move({})],
  ['current', 'after a move has expired', move({ state: 'expired' })],
  ['current', 'after a move was withdrawn', move({ writer: group })],
  ['frozen', 'in a frozen group, also while paused', {}, { ...withGroup({ state: 'frozen' }), status: 'paused' }],
  ['current', 'if the group on another chain is frozen', {}, withGroup({ state: 'frozen', chain: 'b' })],
  ['group_moved', 'if its group has another writer', {}, withGroup({ control: { writer: other } })],
  ['failing', 'if health names it, even before it exists', { now: { state: 'absent' }, control: null }, failing('btc')],
  ['current', 'if health names another feed', {}, failing('eth')],
  ['stopped', 'while every run fails', {}, failsWith('runs_failing')],
  ['stopped', 'on every chain while no engine runs', {}, failsWith('engine_down', ['a', 'b'])],
  ['stopped', 'while the relayer of the only chain has no funds', {}, failsWith('relayer_unfunded')],
  ['at_risk', 'while one of several chains fails', {}, failsWith('relayer_unfunded', ['a', 'b'])],
  ['at_risk', 'while runs settle in part', {}, failsWith('runs_failing', ['a'], ['partly_settled'])],
  ['current', 'while only other feeds fail', {}, failsWith('feeds_failing')],
  ['current', 'while only another feed waits for its move', {}, failsWith('feed_not_moved', ['a'], ['partly_settled'])],
  ['at_risk', 'if whole runs fail while another feed waits', {}, failsWith('feed_not_moved', ['a'], ['failed', 'partly_settled'])],
  ['at_risk', 'while a value is held', {}, failsWith('value_held')],
  ['at_risk', 'while failing feeds hide a held value', {}, failsWith('feeds_failing', ['a'], [], { heldValues: [{}] })],
  ['at_risk', 'after a chain was removed, which its targets do not list', {}, failsWith('chain_removed')],
  ['paused', 'instead of late', { staleAtMs: NOW }, { status: 'paused' }],
])('a feed is %s %s', (state, _, change, part = {}) => {
  const feed = { now: { state: 'live' }, staleAtMs: NOW + 1, control, ...change }
  const target = { node: 'btc', chain: 'a', address: '0x5', forwarder, group, feed } as DeploymentTarget
  expect(feedStateOf(deploymentWith({ ...withGroup({}), ...part }), target, NOW)).toBe(state)
})
