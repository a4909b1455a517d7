import type { operations, RouteReply, routes } from '@/app/_schemas'
import type { OwnerAct } from '@/engine/core'
import { ownerSignedIn } from '../access/owner-session'
import type { Call } from '../http/use-case'

/** What the log says beside who did what: never a secret, an RPC address or a graph. */
export interface Told {
  /** Where the request’s address does not name it. */
  subject?: string | null
  name?: string
  detail?: string
}

/** How an operation stands in the audit log. */
export interface Logged<Given, Answer> {
  title: string
  tell?: (call: Given, reply: Answer, request: Request) => Told | Promise<Told>
  /** It comes every few seconds while somebody works. */
  isFrequent?: true
  /** The action is a transaction on a chain, which the database cannot roll back. Its entry is written afterwards. */
  isOnChain?: true
}

type Names = keyof typeof routes
type Changing = { [Name in Names]: (typeof operations)[Name]['method'] extends 'GET' ? never : Name }[Names]

const signer = ({ body }: { body: { signed: { act: OwnerAct } } }): Told => ({ detail: `signed by ${body.signed.act.owner}` })
const secret = async ({ params }: { params: { name: string } }, _: unknown, request: Request): Promise<Told> => ({
  name: params.name,
  detail: `of ${await ownerSignedIn(request)}`,
})
const stopped = ({ params, body }: Call<'pauseAsOperator'> | Call<'resumeAsOperator'>): Told => ({
  subject: `deployment:${params.id}`,
  detail: body?.reason ?? '',
})
const settings = ({ body }: { body: object }): Told => ({ detail: JSON.stringify(body) })
const lasting = (days: number | null) => (days === null ? 'until it is revoked' : `for ${days} ${days === 1 ? 'day' : 'days'}`)

/** Every operation that is no GET; null for one that changes nothing, or that no person calls. */
export const loggedActs: { [Name in Changing]: Logged<Call<Name>, RouteReply<(typeof routes)[Name]>> | null } = {
  createWorkflow: { title: 'Create workflow', tell: (_, { id }) => ({ subject: `workflow:${id}` }) },
  saveWorkflow: { title: 'Edit workflow', isFrequent: true, tell: (_, { revision }) => ({ detail: `up to revision ${revision}` }) },
  deleteWorkflow: { title: 'Delete workflow' },
  restoreWorkflow: { title: 'Restore workflow' },
  labelRevision: { title: 'Name a version', tell: (_, { n, label }) => ({ detail: `revision ${n}: ${label ?? 'no name'}` }) },
  changeWorkflowRoles: {
    title: 'Change who has access',
    tell: (_, { members, others }) => ({
      detail: [`others: ${others}`, ...members.map(({ name, role }) => `${name}: ${role}`)].join(', '),
    }),
  },
  shareGraph: { title: 'Share a copy', tell: ({ body }, { cid }) => ({ name: body.graph.name, detail: cid }) },
  publishTemplate: {
    title: 'Publish template',
    tell: ({ body }, { slug }) => ({ name: body.graph.name, detail: body.slug === undefined ? slug : `${slug}, replaced` }),
  },
  unpublishTemplate: { title: 'Remove template', tell: (_, { slug }) => ({ name: slug }) },
  saveCustomBrick: {
    title: 'Save custom brick',
    tell: (_, { id, version, file }) => ({ name: file.name, detail: `${id}, version ${version}` }),
  },
  removeCustomBrick: { title: 'Remove custom brick', tell: (_, { id, name }) => ({ name, detail: id }) },
  makeDraft: null,
  compile: null,
  dryRun: null,
  findPast: null,
  simulate: null,
  tryBrick: null,
  quote: null,
  rehearseUpgrade: null,

  deploy: { title: 'Deploy', tell: (call, { id }) => ({ ...signer(call), subject: `deployment:${id}` }) },
  upgradeDeployment: { title: 'Deploy a new version', tell: signer },
  pauseDeployment: { title: 'Pause deployment', tell: signer },
  resumeDeployment: { title: 'Resume deployment', tell: signer },
  closeDeployment: { title: 'Close deployment', tell: signer },
  runDeployment: { title: 'Run now', isFrequent: true, tell: signer },
  pauseAsOperator: { title: 'Pause as admin', tell: stopped },
  resumeAsOperator: { title: 'Resume as admin', tell: stopped },
  closeAsOperator: { title: 'Close as admin', tell: stopped },
  sendMessage: null,
  sendTestMessage: { title: 'Send a test message' },
  cancelRun: { title: 'Cancel run' },
  resendReports: { title: 'Send reports again' },
  resendEffect: { title: 'Send a message again', tell: ({ params }) => ({ detail: `of brick ${params.step}` }) },
  pinRun: { title: 'Pin run' },
  unpinRun: { title: 'Unpin run' },

  putSecret: { title: 'Save secret', tell: secret },
  deleteSecret: { title: 'Delete secret', tell: secret },
  putNoticePlace: { title: 'Set an alert channel', tell: ({ params }) => ({ detail: `for ${params.of}` }) },
  putAlertThreshold: { title: 'Set an alert threshold', tell: ({ params, body }) => ({ detail: `${body.failures} for ${params.of}` }) },
  deleteNoticePlace: { title: 'Remove an alert channel', tell: ({ params }) => ({ detail: `for ${params.of}` }) },
  putPublishingStore: { title: 'Set the publishing store', tell: (_, { to, host }) => ({ detail: `${to}, at ${host}` }) },
  deletePublishingStore: { title: 'Remove the publishing store' },
  publishEvidence: { title: 'Publish evidence' },
  publishBundle: { title: 'Publish bundle', tell: ({ body }) => ({ detail: `version ${body.version ?? 'newest'}` }) },
  setAutoPublish: { title: 'Publish the evidence of every run', tell: ({ body }) => ({ detail: body.everyRun ? 'on' : 'off' }) },
  retryPublications: { title: 'Retry publications', tell: (_, { count }) => ({ detail: `${count} restarted` }) },
  discardPublications: { title: 'Discard publications', tell: (_, { count }) => ({ detail: `${count} discarded` }) },
  publishStatusPage: {
    title: 'Publish status page',
    tell: ({ body: { evidenceVersion } }) => ({
      detail: evidenceVersion === null ? 'without evidence' : `with the evidence of version ${evidenceVersion}`,
    }),
  },
  revokeStatusPage: { title: 'Revoke status page' },
  openOwnerSession: { title: 'Sign in as an owner', tell: (_, { owner }) => ({ detail: `signed by ${owner}` }) },
  closeOwnerSession: { title: 'Sign out as an owner' },

  addOperator: { title: 'Add operator', tell: (_, { name, address }) => ({ name, detail: address }) },
  removeOperator: { title: 'Remove operator', tell: (_, { name, address }) => ({ name, detail: address }) },
  saveWorkerFaults: { title: 'Set worker faults', tell: settings },
  saveModel: { title: 'Set the language model', tell: ({ body }) => ({ name: body.model, detail: new URL(body.url).host }) },
  deleteModel: { title: 'Remove the language model' },
  saveRetention: { title: 'Set the retention of run details', tell: settings },
  saveBudget: { title: 'Set budget', tell: (call) => ({ ...settings(call), name: call.params.chain }) },
  deleteBudget: { title: 'Remove budget', tell: ({ params, query }) => ({ name: params.chain, detail: JSON.stringify(query) }) },
  surveyChain: null,
  addChain: { title: 'Add chain', tell: ({ body }) => ({ name: body.name }) },
  surveySubstrateChain: null,
  addSubstrateChain: {
    title: 'Add Substrate chain',
    tell: ({ body }, { id }) => ({ name: body.name, detail: `${id}, ${body.isWritable ? 'writable' : 'read-only'}` }),
  },
  changeSubstrateChain: {
    title: 'Change Substrate chain',
    tell: ({ params, body: { isWritable, ...others } }) => ({
      name: params.chain,
      detail: [...Object.keys(others), ...(isWritable === undefined ? [] : [isWritable ? 'writable' : 'read-only'])].join(', '),
    }),
  },
  startLocalSubstrate: { title: 'Start the local Substrate chain' },
  sendSampleTransfer: { title: 'Send sample transfer', isFrequent: true, tell: ({ params }) => ({ name: params.chain }) },
  changeChain: { title: 'Change chain', tell: ({ params, body }) => ({ name: params.chain, detail: Object.keys(body).join(', ') }) },
  retryChainSetup: { title: 'Retry chain setup', tell: ({ params }) => ({ name: params.chain }) },
  deploySecondGeneration: { title: 'Deploy the second generation of contracts', tell: ({ params }) => ({ name: params.chain }) },
  cancelSecondGeneration: { title: 'Cancel the second generation of contracts', tell: ({ params }) => ({ name: params.chain }) },
  removeChain: { title: 'Remove chain', tell: ({ params }) => ({ name: params.chain }) },
  emitSampleEvent: {
    title: 'Emit sample event',
    isFrequent: true,
    isOnChain: true,
    tell: (call) => ({ ...settings(call), name: call.params.chain }),
  },
  sendSampleRequest: {
    title: 'Send sample request',
    isFrequent: true,
    isOnChain: true,
    tell: ({ params, body }) => ({ name: params.chain, detail: body.kind }),
  },
  changeSampleConsumer: {
    title: 'Change sample consumer',
    isFrequent: true,
    isOnChain: true,
    tell: ({ params, body }) => ({ name: params.chain, detail: `${params.kind}, callback ${body.isFailing ? 'fails' : 'succeeds'}` }),
  },
  pushTransaction: { title: 'Push transaction', tell: (call) => ({ ...settings(call), name: call.params.chain }) },

  openSession: { title: 'Sign in with the access token' },
  signInByWallet: { title: 'Sign in with a wallet', tell: ({ body }) => ({ detail: body.address }) },
  join: {
    title: 'Sign in by a link',
    tell: (_, { isNew, name, role, maker }) => ({
      detail: `${isNew ? `invitation for ${name}, as ${role}` : 'sign-in link'}${maker === null ? '' : `, from ${maker}`}`,
    }),
  },
  closeSession: { title: 'Sign out' },
  makeChallenge: null,
  readInvitation: null,
  openLink: null,
  renameAccount: { title: 'Change name', tell: (_, { name }) => ({ name }) },
  linkWallet: { title: 'Link wallet', tell: ({ body }) => ({ detail: body.address }) },
  unlinkWallet: { title: 'Unlink wallet' },
  makeDeviceLink: { title: 'Create a link for another device' },
  endOtherSessions: { title: 'End other sessions' },
  makeToken: {
    title: 'Create API token',
    tell: ({ body }) => ({ name: body.name, detail: `${body.readOnly ? 'read-only, ' : ''}${lasting(body.days)}` }),
  },
  invite: { title: 'Invite', tell: ({ body }) => ({ name: body.name, detail: `as ${body.role}` }) },
  changeMember: { title: 'Change role', tell: (_, { name, role }) => ({ name, detail: `to ${role}` }) },
  removeMember: { title: 'Remove member', tell: (_, { name }) => ({ name }) },
  makeSignInLink: {
    title: 'Create a sign-in link',
    tell: ({ body }, { name }) => ({ name, detail: body.reset ? 'sessions and tokens ended, wallet unlinked' : '' }),
  },
  makeLink: { title: 'Create a read-only link', tell: ({ body }) => ({ subject: body.subject, detail: lasting(body.days) }) },
  endPass: {
    title: 'Revoke',
    tell: (_, { kind, name, holder, subject }) => ({ subject, name, detail: holder ? `${kind} of ${holder}` : kind }),
  },
}
