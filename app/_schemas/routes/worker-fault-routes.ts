import * as allow from '../access'
import { describeBody } from '../audit'
import { defineRoute, defineStream } from '../route'
import { workerFaultsReplySchema, workerFaultsRequestSchema } from '../worker-faults'

/** Simulated workers that misbehave on purpose. */
export const workerFaultRoutes = {
  getWorkerFaults: defineRoute('GET', 'network/faults', {
    tag: 'Installation',
    summary: 'Returns the faults that are injected into the simulated workers.',
    reply: workerFaultsReplySchema,
    access: allow.viewers,
  }),
  saveWorkerFaults: defineRoute('PUT', 'network/faults', {
    tag: 'Installation',
    summary: 'Sets or clears the faults that are injected into the simulated workers in new runs.',
    description: '`{"parts":{"lie":5}}` makes 5 % of workers report wrong values, and `{"parts":{}}` turns all faults off.',
    body: workerFaultsRequestSchema,
    reply: workerFaultsReplySchema,
    problems: ['setting_fixed'],
    access: allow.admins,
    audit: { title: 'Set worker faults', describe: describeBody },
  }),
} as const

/** The proof of a worker’s offence, as a file. */
export const workerFaultStreams = {
  offenceProof: defineStream('GET', 'network/offences/{run}/{worker}', {
    tag: 'Installation',
    summary:
      'Downloads the proof of what a worker did wrong in a run, phat.offence/1. `?level=4` returns two conflicting reports that it signed; the default is its wrong observation.',
    type: 'application/json',
    access: { needs: 'viewer', on: (params) => `run:${params.run}`, hasReplies: true },
    handler: 'downloadProof',
  }),
} as const
