import { Fault } from '../../../bricks/kit'
import { openMembers } from '../../host/start/open-members'
import { startEngine, type ThreadFactory } from '../../host/start/start-engine'
import type { OpenOptions } from '../../server'
import { createInlineNetworkPlayer } from '../simulator/network-player'

/**
 * Runs the real worker code in the test’s own thread, where its modules are already loaded and compiled. A new worker thread costs about a
 * CPU second until its first run has settled. Arguments and results are cloned and errors become Faults, as they do between threads.
 */
const startWorkers: ThreadFactory['startWorkers'] = (settings, _threads, clock) => {
  const { methods, close } = openMembers(structuredClone(settings), clock)
  async function call<Result>(name: string, ...args: unknown[]): Promise<Result> {
    try {
      return structuredClone(await Reflect.apply(Reflect.get(methods, name), methods, structuredClone(args)))
    } catch (error) {
      const { code, message, remedy, retry } = Fault.from(error)
      throw new Fault(code, message, { remedy, retry })
    }
  }
  return {
    addresses: (indexes) => call('addresses', indexes),
    publicKeys: (indexes) => call('publicKeys', indexes),
    signExtrinsic: (task) => call('signExtrinsic', task),
    observe: (task) => call('observe', task),
    attest: (task, agreement) => call('attest', task, agreement),
    perform: (task, effect) => call('perform', task, effect),
    signSet: (task) => call('signSet', task),
    attestOutcome: (task, agreement) => call('attestOutcome', task, agreement),
    signHandover: (task) => call('signHandover', task),
    configureAll: (name, changed) => call(name, changed),
    callAll: async <Result>(name: string) => [await call<Result>(name)],
    activeMs: () => 0,
    stop: async () => void (await close()),
  }
}

const startNetworkPlayer: ThreadFactory['startNetworkPlayer'] = () => ({ ...createInlineNetworkPlayer(), stop: async () => {} })

/** Starts an engine whose workers and simulated network run without threads. The workers share the engine’s clock. */
export const startEngineInProcess: NonNullable<OpenOptions['run']> = (settings, cases, access) =>
  startEngine(settings, cases, access, undefined, { startWorkers, startNetworkPlayer })
