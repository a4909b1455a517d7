// Stryker starts a Vitest run for each mutant, and Vitest starts a process for each run. That process then spends seconds on imports, and
// milliseconds on tests. This custom pool keeps one process for many runs, and reloads only the modules that depend on the mutated folder.
import path from 'node:path'
import { ForksPoolWorker } from 'vitest/node'

/** Each run leaves listeners and old modules behind, so the process is replaced after this many. */
const MAX_RUNS = 200

/** The process that the last run left idle. */
let idle

/** Returns the loaded files of a folder, and all files that import them, directly or not. */
function findDependents(project, folder) {
  const prefix = `${path.posix.join(project.config.root, folder)}/`
  const modules = [...project.vite.environments.ssr.moduleGraph.idToModuleMap.values()]
  const dependents = new Set(modules.filter(({ file }) => file?.startsWith(prefix)))
  for (const { importers } of dependents) for (const importer of importers) dependents.add(importer)
  return [...dependents].map(({ file }) => file)
}

function createPoolWorker(options, folder) {
  const child = idle ?? { fork: new ForksPoolWorker(options), runs: 0 }
  idle = undefined
  const { fork } = child
  const listeners = []
  let isBusy = false
  const on = (event, listener) => {
    listeners.push({ event, listener })
    fork.on(event, listener)
  }
  return {
    name: 'reused',
    cacheFs: true,
    on,
    off: (event, listener) => fork.off(event, listener),
    deserialize: (data) => data,
    async start() {
      if (child.runs++ === 0) await fork.start()
      on('message', (message) => {
        if (message?.type === 'testfileFinished') isBusy = false
      })
    },
    send(message) {
      if (message.type === 'run') {
        isBusy = true
        fork.send({ ...message, context: { ...message.context, invalidates: findDependents(options.project, folder) } })
      } else if (message.type === 'stop') {
        // The process would stop listening, so the pool replies in its place.
        const reply = { type: 'stopped', __vitest_worker_response__: true }
        for (const { event, listener } of listeners) if (event === 'message') listener(reply)
      } else fork.send(message)
    },
    async stop() {
      for (const { event, listener } of listeners) fork.off(event, listener)
      if (isBusy || idle || child.runs >= MAX_RUNS) await fork.stop()
      else idle = child
    },
  }
}

/** A Vite plugin that selects the pool. A setting could not, because Stryker overrides `pool`. */
export const reusedWorker = (folder) => ({
  name: 'reused-worker',
  configureVitest({ vitest, project }) {
    const poolRunner = { name: 'reused', createPoolWorker: (options) => createPoolWorker(options, folder) }
    Object.assign(project.config, { pool: poolRunner.name, poolRunner })
    vitest.onClose(() => idle?.fork.stop())
  },
})
