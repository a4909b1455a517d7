import * as allow from '../access'
import { chainParams, emittedSchema } from '../chain-activity'
import { defineRoute } from '../route'
import * as samples from '../sample-requests'

const problems = ['chain_unknown', 'chain_unreachable', 'samples_missing'] as const

/** The sample consumers of the local chain. */
export const sampleRoutes = {
  sendSampleRequest: defineRoute('POST', 'chains/{chain}/sample-requests', {
    tag: 'Installation',
    summary: 'Makes a sample consumer on the local chain send a request, or makes the sample upkeep due. Responds once that is mined.',
    params: chainParams,
    body: samples.sampleRequestSchema,
    reply: samples.sentSampleRequestSchema,
    problems: [...problems, 'sample_router_missing', 'sample_router_invalid', 'sample_not_emitted'],
    access: allow.editors,
    audit: {
      title: 'Send sample request',
      isFrequent: true,
      isExternal: true,
      describe: ({ params, body }) => ({ name: params.chain, detail: body.kind }),
    },
  }),
  listSampleConsumers: defineRoute('GET', 'chains/{chain}/sample-consumers', {
    tag: 'Installation',
    summary: 'Lists the sample consumers on the local chain with their last results, and the Functions routers that they can use.',
    params: chainParams,
    reply: samples.sampleConsumersSchema,
    problems,
    access: allow.viewers,
  }),
  changeSampleConsumer: defineRoute('PUT', 'chains/{chain}/sample-consumers/{kind}', {
    tag: 'Installation',
    summary: 'Sets whether the callback of a sample consumer on the local chain reverts. Responds once that is mined.',
    params: samples.sampleConsumerParams,
    body: samples.sampleConsumerChangeSchema,
    reply: emittedSchema,
    problems: [...problems, 'sample_not_emitted'],
    access: allow.editors,
    audit: {
      title: 'Change sample consumer',
      isFrequent: true,
      isExternal: true,
      describe: ({ params, body }) => ({ name: params.chain, detail: `${params.kind}, callback ${body.isFailing ? 'fails' : 'succeeds'}` }),
    },
  }),
} as const
