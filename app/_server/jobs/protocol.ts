import type { FaultData, FaultFacts, Hex, HttpReply, HttpRequest } from '@/bricks/kit'
import type { Engine } from '@/engine/server'
import type { Call } from '../http/use-case'

type OpenSecrets = Awaited<ReturnType<Engine['openSecrets']>>

/** Work whose CPU time or memory depends on a workflow or its data, and which therefore runs outside the web process. */
export type Job =
  | { name: 'dryRun'; body: Call<'dryRun'>['body']; secrets: OpenSecrets }
  | { name: 'heldCalls'; deployment: Hex; version: number; secrets: OpenSecrets }
  | { name: 'newPayments'; body: Call<'findNewPayments'>['body']; secrets: OpenSecrets }
  | { name: 'rounds'; deployment: Hex; version: number; values: Call<'reviewRounds'>['body']['values']; secrets: OpenSecrets }
  | { name: 'findPast'; body: Call<'findPast'>['body'] }
  | { name: 'probeAddress'; body: Call<'probeAddress'>['body'] }
  | { name: 'tryBrick'; brick: string; body: Call<'tryBrick'>['body']; secrets: OpenSecrets }
  | { name: 'maskReply'; request: HttpRequest; reply: HttpReply; secrets: OpenSecrets }
  | { name: 'run'; run: Hex; withTraces: boolean; callerHeaders: [string, string][] }
  | { name: 'evidence'; run: Hex }
  | { name: 'rehearsal'; deployment: Hex; body: Call<'rehearseUpgrade'>['body'] }
  | { name: 'sourceTrial'; run: Hex }
  | { name: 'offenceProof'; run: Hex; worker: number; level: 3 | 4 }
  | { name: 'webhookAnswer'; run: Hex }

/** The jobs with a given name. */
export type JobNamed<Name extends Job['name']> = Extract<Job, { name: Name }>

/** What a job produces: the JSON text of a reply, in pieces. */
export interface JobReply {
  json: Iterable<string> | AsyncIterable<string>
  /** Makes the reply a download with this name. */
  fileName?: string
}

/** A job’s HTTP client. The web process sends the requests, so that all jobs share its SSRF guard, rate limits and chain nodes. */
export interface JobHttp {
  request(request: HttpRequest): Promise<HttpReply>
}

/** A fault as it travels between the processes. */
export type SentFault = FaultData & { retryAfterMs?: number; facts?: FaultFacts }

/** A message from the web process. Each job carries the environment, because a job process is reused and the settings may change. */
export type ToJobProcess =
  | { type: 'start'; job: Job; env: NodeJS.ProcessEnv }
  | { type: 'httpReply'; id: number; reply: HttpReply }
  | { type: 'httpFault'; id: number; fault: SentFault }
  | { type: 'chunkStored' }

/** A message from a job process. After a `chunk`, the process waits for `chunkStored`. */
export type FromJobProcess =
  | { type: 'httpRequest'; id: number; request: HttpRequest }
  | { type: 'chunk'; bytes: Uint8Array }
  | { type: 'done'; fileName: string | undefined; rssBytes: number }
  | { type: 'failed'; fault: SentFault; rssBytes: number }
