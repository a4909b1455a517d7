import { BaseSequencer } from 'vitest/node'

/** Starts the system tests before all others. They take up to minutes each, so one that started last would leave the other workers idle. */
export class SystemTestsFirst extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const isSystem = (/** @type {{ moduleId: string }} */ { moduleId }) => Number(moduleId.includes('.system.test.'))
    return (await super.sort(files)).sort((a, b) => isSystem(b) - isSystem(a))
  }
}
