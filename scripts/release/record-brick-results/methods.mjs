/**
 * The methods of a brick on which a run’s result depends, and where each takes the brick’s config:
 * - `context`: in its only argument, beside the host.
 * - `first`, `second`, `none`: in that position.
 * - `only`: the config is its only argument, so any settings make an input for it. It may also be a constant.
 * - `watch`: it is a method of what `trigger.watch(config)` returns.
 *
 * Methods that only describe a brick to its user, such as `summaryPhrase` and `check`, are not listed.
 * @type {Readonly<Record<string, 'context' | 'first' | 'second' | 'none' | 'only' | 'watch'>>}
 */
export const METHODS = {
  execute: 'context',
  outputs: 'context',
  agree: 'second',
  'settle.call': 'context',
  'settle.feed': 'first',
  'effect.perform': 'context',
  'effect.answer.of': 'first',
  'trigger.next': 'first',
  'trigger.input': 'none',
  'trigger.wake.check': 'context',
  'trigger.backtest.check': 'context',
  'trigger.delivery.admit': 'first',
  'trigger.delivery.verify': 'first',
  'trigger.delivery.greet': 'first',
  'trigger.delivery.receipt': 'first',
  'trigger.delivery.contentTypes': 'first',
  afterWrite: 'none',
  passes: 'watch',
  side: 'watch',
  checkRuntime: 'watch',
  'proof.readyAtMs': 'watch',
  'proof.fetch': 'watch',
  ...Object.fromEntries(
    [
      ...['config', 'inputs', 'permissions', 'limits', 'loop.mostItems', 'stops', 'stateful', 'reads', 'preventsRepeats', 'itemUse'],
      ...['awaitedInput', 'writesOnce', 'state.rearmedState', 'state.countsSignedCalls'],
      ...['interface', 'extrinsic', 'onBehalfOf', 'answers'].map((name) => `settle.${name}`),
      ...['precedesSettlement', 'overwrites', 'answer.withinMs'].map((name) => `effect.${name}`),
      ...['witness', 'trustsGateway', 'freshMs', 'punctual', 'missed', 'watch'].map((name) => `trigger.${name}`),
      ...['maxBytes', 'perMinute', 'secret'].map((name) => `trigger.delivery.${name}`),
    ].map((method) => [method, 'only']),
  ),
}

/**
 * Where a definition has the members that have moved. Stored inputs and the code of past releases keep the names in `METHODS`.
 * @type {Readonly<Record<string, string>>}
 */
export const CURRENT_PATHS = {
  afterWrite: 'state.afterWrite',
  reads: 'state.reads',
  preventsRepeats: 'state.preventsRepeats',
  writesOnce: 'state.writesOnce',
  'state.countsSignedCalls': 'state.writesOnce',
  stops: 'flow.stopsRun',
  awaitedInput: 'flow.awaitedInput',
  itemUse: 'data.itemUse',
}

/** @param {any} owner @param {string} path @returns {any} */
const valueAt = (owner, path) => path.split('.').reduce((parent, name) => parent?.[name], owner)

/** Returns the member at a dotted path, in today’s code or in a release’s. @param {any} owner @param {string} path @returns {any} */
export const memberAt = (owner, path) => valueAt(owner, CURRENT_PATHS[path] ?? path) ?? valueAt(owner, path)

/** Identifies what a request asks for, so that a replay finds its reply. @param {any} request */
export const requestKey = ({ method, url, body, params, server }) =>
  [method, url, body, params && JSON.stringify(params), server].filter(Boolean).join(' ')
