/**
 * The methods of a brick on which a run’s result depends, and where each takes the brick’s config:
 * - `context`: in its only argument, beside the host.
 * - `first`, `second`, `none`: in that position.
 * - `only`: the config is its only argument, so any settings make an input for it. It may also be a constant.
 * - `watch`: it is a method of what `trigger.watch(config)` returns.
 *
 * Methods that only describe a brick to its user, such as `words` and `check`, are not listed.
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
      ...['awaitedInput', 'writesOnce'],
      ...['interface', 'extrinsic', 'onBehalfOf', 'answers'].map((name) => `settle.${name}`),
      ...['precedesSettlement', 'overwrites', 'answer.withinMs'].map((name) => `effect.${name}`),
      ...['witness', 'trustsGateway', 'freshMs', 'punctual', 'missed', 'watch'].map((name) => `trigger.${name}`),
      ...['maxBytes', 'perMinute', 'secret'].map((name) => `trigger.delivery.${name}`),
    ].map((method) => [method, 'only']),
  ),
}

/** Returns the member at a dotted path. @param {any} owner @param {string} path @returns {any} */
export const memberAt = (owner, path) => path.split('.').reduce((parent, name) => parent?.[name], owner)

/** Identifies what a request asks for, so that a replay finds its reply. @param {any} request */
export const requestKey = ({ method, url, body, params, server }) =>
  [method, url, body, params && JSON.stringify(params), server].filter(Boolean).join(' ')
