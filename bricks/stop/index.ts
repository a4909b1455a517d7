import * as z from 'zod'
import { defineBrick } from '../kit'

export default defineBrick({
  id: 'stop',
  version: 1,
  kind: 'flow',
  title: 'Stop',
  summary: 'Ends the run with a reason. Nothing is written or sent.',
  keywords: ['end', 'cancel', 'abort', 'guard', 'halt', 'circuit breaker'],
  icon: 'hand',
  needs: [],
  config: z.object({
    reason: z.string().trim().min(1).max(200).default('Stopped by the workflow.').meta({
      title: 'Reason',
      widget: 'text',
      placeholder: 'The market is closed.',
      description: 'Shown on the run’s page.',
    }),
  }),
  inputs: {},
  outputs: {},
  flow: { stopsRun: true },
  summaryPhrase: ({ reason }) => `stop, because “${reason.replace(/\.$/, '')}”`,
  editor: {
    subtitle: ({ reason }) => reason,
    rows: ({ reason }) => [{ label: 'Reason', value: reason }],
  },
  execute({ config, explain }) {
    explain(config.reason)
    return {}
  },
})
