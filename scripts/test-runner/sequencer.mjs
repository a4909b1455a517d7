import { BaseSequencer } from 'vitest/node'

/**
 * System tests start within this first fraction of the files. One takes up to minutes, so starting it last would leave the other workers
 * idle.
 */
const SHARE_WITH_SYSTEM_TESTS = 0.5
const SHARE_WITH_MODEL_TESTS = 0.3

/**
 * Spreads the system tests among the other files. They spend much of their time waiting, so several at once would leave the CPU idle. The
 * model tests take longest and keep a core busy, so they start one after another, even earlier.
 */
export class SpreadSystemTests extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const sorted = await super.sort(files)
    const system = sorted.filter(({ moduleId }) => moduleId.includes('.system.test.'))
    const models = sorted.filter(({ moduleId }) => moduleId.includes('.model.test.'))
    const others = sorted.filter((file) => !system.includes(file) && !models.includes(file))
    return [
      ...models.map((file, at) => ({ file, position: (at / models.length) * SHARE_WITH_MODEL_TESTS })),
      ...system.map((file, at) => ({ file, position: (at / system.length) * SHARE_WITH_SYSTEM_TESTS })),
      ...others.map((file, at) => ({ file, position: at / others.length })),
    ]
      .sort((a, b) => a.position - b.position)
      .map(({ file }) => file)
  }
}
