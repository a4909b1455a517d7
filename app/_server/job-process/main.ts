// The program of a job process, built into dist/job.js. app/_server/jobs/ starts it and sends it work.
import { applyProxyToFetch, readConnectionPlan } from '@/engine/server'
import { performSourceTrial } from '../checklist/source-trial-job'
import { closeDatabase } from '../database'
import { performDryRun, performFindPast, performMaskReply, performTryBrick } from '../dry-runs/dry-run-jobs'
import { performHeldCalls } from '../dry-runs/held-calls-job'
import { performNewPayments } from '../dry-runs/new-payments-job'
import { performProbeAddress } from '../dry-runs/probe-address-job'
import { performRounds } from '../dry-runs/rounds-job'
import { closeInstallation, installation } from '../installation'
import type { Job, JobHttp, JobReply } from '../jobs/protocol'
import { performRehearsal } from '../rehearsals/rehearsal-job'
import { writeRunReply } from '../runs/run-reply-job'
import { closeSharedPool, markAsJobProcess } from '../shared-pool'
import { serveJobs } from './serve-jobs'

const asReply = (value: unknown): JobReply => ({ json: [JSON.stringify(value)] })
const asFile = (value: unknown, fileName: string): JobReply => ({ json: [JSON.stringify(value, null, 1), '\n'], fileName })

/** Replies about a run hide the hosts of RPC nodes, so the chains must be loaded before one is built. */
const loadChains = () => installation().followChains()

async function perform(job: Job, http: JobHttp): Promise<JobReply> {
  switch (job.name) {
    case 'dryRun':
      return asReply(await performDryRun(job, http))
    case 'heldCalls':
      await loadChains()
      return asReply(await performHeldCalls(job, http))
    case 'newPayments':
      await loadChains()
      return asReply(await performNewPayments(job, http))
    case 'rounds':
      await loadChains()
      return asReply(await performRounds(job, http))
    case 'findPast':
      return asReply(await performFindPast(job, http))
    case 'probeAddress':
      return asReply(await performProbeAddress(job, http))
    case 'tryBrick':
      return asReply(await performTryBrick(job, http))
    case 'maskReply':
      return asReply(await performMaskReply(job))
    case 'run':
      await loadChains()
      return { json: writeRunReply(job) }
    case 'evidence': {
      await loadChains()
      const evidence = await installation().getEvidence(job.run)
      return asFile(evidence, `run-${evidence.run.number}-${job.run.slice(2, 10)}.evidence.json`)
    }
    case 'rehearsal':
      await loadChains()
      return asReply(await performRehearsal(job))
    case 'sourceTrial':
      await loadChains()
      return asReply(await performSourceTrial(job))
    case 'offenceProof': {
      await loadChains()
      const proof = await installation().offenceProof(job.run, job.worker, job.level)
      return asFile(proof, `${job.run.slice(2, 10)}-${job.worker}-${proof.kind}.offence.json`)
    }
    case 'webhookAnswer':
      return asReply(await installation().answerOf(job.run))
  }
}

/** Under a cap, the connection belongs to the job’s slot, so an idle process must not keep it. */
async function releaseConnection(): Promise<void> {
  if (!readConnectionPlan(process.env)) return
  await Promise.all([closeInstallation(), closeDatabase()])
  await closeSharedPool()
}

markAsJobProcess()
applyProxyToFetch()
serveJobs(perform, releaseConnection)
