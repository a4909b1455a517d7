import { operations, type Role, streamed } from '@/app/_schemas'

export type OperationName = keyof typeof operations | keyof typeof streamed

/** The ids in a request’s path, query or body. */
export type Given = Readonly<Record<string, string | undefined>>

/** Who may call an operation. */
export interface Rule {
  /** Beside the roles: `nothing`; `link`, a read-only link or any role; `builder`, an editor of the installation or of any workflow. */
  needs: Role | 'nothing' | 'link' | 'builder'
  /** What the role is needed for; without one, the installation. */
  on?: (params: Given, query: Given) => string | undefined
  /** A read-only link to it is enough. */
  byLink?: true
  /** It hands out what sources answered. */
  hasReplies?: true
  /** The role that it takes besides, for what its body names. */
  also?: (body: Given) => [role: Role, subject?: string]
}

const anybody: Rule = { needs: 'nothing' }
const guests: Rule = { needs: 'link' }
const viewers: Rule = { needs: 'viewer' }
const builders: Rule = { needs: 'builder' }
const admins: Rule = { needs: 'admin' }

function rulesFor(kind: string) {
  const on: Rule['on'] = ({ id }) => `${kind}:${id}`
  return {
    guests: { needs: 'viewer', on, byLink: true },
    viewers: { needs: 'viewer', on },
    editors: { needs: 'editor', on },
    admins: { needs: 'admin', on },
  } satisfies Record<string, Rule>
}
const workflow = rulesFor('workflow')
const deployment = rulesFor('deployment')
const run = rulesFor('run')

/** Every operation’s rule. Whose a pass is, and who may link to what, their use-cases ask besides. */
export const rules: Readonly<Record<OperationName, Rule>> = {
  listWorkflows: viewers,
  listDeletedWorkflows: viewers,
  createWorkflow: { needs: 'editor' },
  getWorkflow: workflow.guests,
  outlineWorkflow: workflow.guests,
  saveWorkflow: workflow.editors,
  deleteWorkflow: workflow.editors,
  restoreWorkflow: workflow.editors,
  listRevisions: workflow.viewers,
  getRevision: workflow.viewers,
  labelRevision: workflow.editors,
  getWorkflowRoles: workflow.viewers,
  changeWorkflowRoles: workflow.admins,
  listTemplates: viewers,
  getTemplate: viewers,
  outlineTemplate: viewers,
  publishTemplate: { needs: 'editor' },
  // The use case also requires the publisher or an admin.
  unpublishTemplate: { needs: 'editor' },
  listCustomBricks: viewers,
  saveCustomBrick: { needs: 'editor' },
  removeCustomBrick: { needs: 'editor' },
  shareGraph: builders,
  getShare: viewers,

  makeDraft: builders,
  compile: viewers,
  dryRun: builders,
  findPast: builders,
  dryRunRequests: builders,
  simulate: builders,
  tryBrick: builders,
  listCandles: builders,

  quote: { ...builders, also: (body) => (body.deployment ? ['viewer', `deployment:${body.deployment}`] : ['viewer']) },
  listDeployments: viewers,
  deploy: { ...builders, also: ({ workflowId }) => (workflowId ? ['editor', `workflow:${workflowId}`] : ['editor']) },
  getDeployment: deployment.guests,
  getVersionDrawing: deployment.guests,
  listAgreedValues: { ...deployment.guests, hasReplies: true },
  getFeedValues: deployment.guests,
  getDeploymentStatistics: deployment.guests,
  upgradeDeployment: { ...deployment.editors, also: ({ workflowId }) => (workflowId ? ['editor', `workflow:${workflowId}`] : ['viewer']) },
  // A new version can output any field of the recorded responses.
  rehearseUpgrade: { ...deployment.editors, hasReplies: true },
  pauseDeployment: deployment.editors,
  resumeDeployment: deployment.editors,
  closeDeployment: deployment.editors,
  runDeployment: deployment.editors,
  sendMessage: anybody,
  listMessages: deployment.guests,
  sendTestMessage: deployment.editors,
  listRequests: deployment.guests,
  getOwner: viewers,
  getOwnerWork: viewers,

  listRuns: { ...deployment.guests, on: (_, query) => (query.deployment === undefined ? undefined : `deployment:${query.deployment}`) },
  getRun: run.guests,
  getRunDrawing: run.guests,
  checkDocumentWrites: { ...run.guests, hasReplies: true },
  checkDocumentContent: { ...run.guests, hasReplies: true },
  runEvents: { ...run.guests, hasReplies: true },
  runEvidence: { ...run.guests, hasReplies: true },
  offenceProof: { needs: 'viewer', on: (params) => `run:${params.run}`, hasReplies: true },
  cancelRun: run.editors,
  resendReports: run.editors,
  resendEffect: run.editors,
  pinRun: run.editors,
  unpinRun: run.editors,

  listSecrets: viewers,
  putSecret: builders,
  // Who edits no more still takes back what is their own.
  deleteSecret: viewers,
  listNoticePlaces: viewers,
  putNoticePlace: builders,
  putAlertThreshold: builders,
  deleteNoticePlace: viewers,
  openOwnerSession: viewers,
  closeOwnerSession: viewers,

  getPublishingStore: viewers,
  putPublishingStore: builders,
  deletePublishingStore: viewers,
  // Whoever knows the address of evidence can read the replies in it.
  listRunPublications: { ...run.guests, hasReplies: true },
  publishEvidence: run.editors,
  getPublishing: deployment.viewers,
  setAutoPublish: deployment.editors,
  publishBundle: deployment.editors,
  retryPublications: deployment.editors,
  discardPublications: deployment.editors,

  getStatusPage: deployment.viewers,
  publishStatusPage: deployment.editors,
  // An owner who is no longer an editor can still revoke. The use case requires the owner or an admin.
  revokeStatusPage: deployment.viewers,
  getPublicStatus: anybody,
  statusBadge: anybody,
  statusEvidence: anybody,

  listBricks: guests,
  getBrick: guests,
  listChains: guests,
  getNetwork: viewers,
  getNetworkWorker: viewers,
  getGovernance: viewers,
  listOperators: viewers,
  getOperator: viewers,
  getWorkerFaults: viewers,
  saveWorkerFaults: admins,
  listOffences: viewers,
  getModel: admins,
  saveModel: admins,
  deleteModel: admins,
  getRetention: viewers,
  saveRetention: admins,
  getHealth: viewers,

  getChainContent: viewers,
  listBlocks: viewers,
  listTransactions: viewers,
  getTransaction: viewers,
  emitSampleEvent: { needs: 'editor' },
  sendSampleRequest: { needs: 'editor' },
  listSampleConsumers: viewers,
  changeSampleConsumer: { needs: 'editor' },
  getBudgets: viewers,
  saveBudget: admins,
  deleteBudget: admins,
  listChainPresets: viewers,
  surveyChain: admins,
  listChainSettings: viewers,
  addChain: admins,
  changeChain: admins,
  removeChain: admins,
  retryChainSetup: admins,
  deploySecondGeneration: admins,
  cancelSecondGeneration: admins,
  checkDeliveryGas: viewers,
  listChainNodes: viewers,
  pushTransaction: admins,
  surveySubstrateChain: admins,
  addSubstrateChain: admins,
  changeSubstrateChain: admins,
  listSubstrateEntries: viewers,
  readSubstrateEntry: viewers,
  startLocalSubstrate: admins,
  sendSampleTransfer: { needs: 'editor' },

  listNodeOperators: viewers,
  readOperator: viewers,
  addOperator: admins,
  removeOperator: admins,

  getUsage: admins,
  listReasons: admins,
  pauseAsOperator: admins,
  resumeAsOperator: admins,
  closeAsOperator: admins,

  getSession: anybody,
  openSession: anybody,
  closeSession: anybody,
  makeChallenge: anybody,
  signInByWallet: anybody,
  readInvitation: anybody,
  join: anybody,
  openLink: anybody,
  renameAccount: viewers,
  linkWallet: viewers,
  unlinkWallet: viewers,
  makeDeviceLink: viewers,
  endOtherSessions: viewers,
  makeToken: viewers,
  listMembers: viewers,
  changeMember: admins,
  removeMember: admins,
  makeSignInLink: admins,
  invite: admins,
  makeLink: builders,
  listPasses: viewers,
  endPass: viewers,
  listAudit: admins,
}

/** Where an operation is. */
export interface OperationRoute {
  method: string
  path: string
}

const places: Record<OperationName, OperationRoute> = { ...operations, ...streamed }
const names = Object.keys(places) as OperationName[]

/** The name of the operation at a place. */
export function nameOf({ method, path }: OperationRoute): OperationName {
  const name = names.find((one) => places[one].method === method && places[one].path === path)
  if (name === undefined) throw new Error(`${method} ${path} is no operation.`)
  return name
}
