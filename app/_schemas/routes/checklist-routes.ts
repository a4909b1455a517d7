import * as allow from '../access'
import { checklistSchema, consumerAnswerSchema, waiverParams, waiverReplySchema, waiverRequestSchema } from '../checklist'
import { deploymentParams } from '../deployments'
import { defineRoute } from '../route'

/** A deployment’s go-live checklist. */
export const checklistRoutes = {
  getChecklist: defineRoute('GET', 'deployments/{id}/checklist', {
    tag: 'Deployments',
    summary: 'Returns a deployment’s go-live checklist: what is done, open or waived.',
    params: deploymentParams,
    reply: checklistSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.viewers,
  }),
  setConsumer: defineRoute('PUT', 'deployments/{id}/consumer', {
    tag: 'Deployments',
    summary:
      'Records what reads a deployment’s feeds. Its checklist and the quotes of its upgrades then check the feeds for that consumer.',
    params: deploymentParams,
    body: consumerAnswerSchema,
    reply: consumerAnswerSchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.editors,
    audit: { title: 'Set a feed’s consumer', describe: ({ body }) => ({ detail: JSON.stringify(body.consumer) }) },
  }),
  waiveChecklistItem: defineRoute('PUT', 'deployments/{id}/checklist/{item}/waiver', {
    tag: 'Deployments',
    summary: 'Waives a checklist item. It opens again if its risk gets worse. Only an admin can waive gas, budget, monitor and backup.',
    params: waiverParams,
    body: waiverRequestSchema,
    reply: waiverReplySchema,
    problems: ['deployment_unknown', 'checklist_changed'],
    access: allow.deployment.editors,
    audit: { title: 'Waive a checklist item', describe: ({ params, body }) => ({ detail: `${params.item}: ${body.reason}` }) },
  }),
  deleteChecklistWaiver: defineRoute('DELETE', 'deployments/{id}/checklist/{item}/waiver', {
    tag: 'Deployments',
    summary: 'Undoes the waiver of a checklist item.',
    params: waiverParams,
    reply: waiverReplySchema,
    problems: ['deployment_unknown'],
    access: allow.deployment.editors,
    audit: { title: 'Undo a checklist waiver', describe: ({ params }) => ({ detail: params.item }) },
  }),
} as const
