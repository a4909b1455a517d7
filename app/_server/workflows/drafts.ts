import { Fault } from '@/bricks/kit'
import {
  draftText,
  isSentence,
  modelMessages,
  readModelReply,
  SAMPLE_CONSUMERS_CHAIN,
  wantsModel,
  withNearestTemplates,
} from '@/engine/server'
import { catalogue } from '../catalogue'
import { statuses } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { readTemplateFiles } from '../templates/template-files'

/** Drafts a graph from a sentence or a job. Nothing of the text is stored or logged: it may hold keys. */
export async function makeDraft({ body: { text, fileName, answers, recipe, ...sources } }: Call<'makeDraft'>): Reply<'makeDraft'> {
  try {
    const { filled, ...modelError } = isSentence(text, fileName) && wantsModel(text) ? await askModel(text) : {}
    const draft = draftText(text, {
      catalogue,
      answers,
      fileName,
      recipe,
      filled,
      sampleReceiver: findSampleReceiver(),
      known: knownSources(sources),
    })
    if (draft.from !== 'sentence' || draft.graph) return { ...draft, ...modelError }
    return { ...withNearestTemplates(draft, text, await readTemplateFiles()), ...modelError }
  } catch (error) {
    throw withoutUserText(error)
  }
}

function knownSources({ responses = {}, confirmed = {} }: Pick<Call<'makeDraft'>['body'], 'responses' | 'confirmed'>) {
  const read = ({ status, body }: { status: number; body: string }) =>
    status >= 200 && status < 300 ? { body } : { problem: `The source answered HTTP ${status}. Check its URL and its key.` }
  return {
    responses: new Map(Object.entries(responses).map(([url, response]) => [url, read(response)])),
    confirmed: new Map(Object.entries(confirmed)),
    nowMs: Date.now(),
  }
}

/** The address of the local chain’s Sample receiver. Drafting also works without a set-up installation, and then does not offer it. */
function findSampleReceiver(): string | undefined {
  try {
    return installation().chains.get(SAMPLE_CONSUMERS_CHAIN)?.settings.samples?.receiver
  } catch {
    return undefined
  }
}

/** Asks the language model. If that fails, drafting continues with the rules alone. */
async function askModel(text: string): Promise<{ filled?: ReturnType<typeof readModelReply>; modelProblem?: string }> {
  try {
    return { filled: readModelReply((await installation().askModel(modelMessages(text))) ?? '') }
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    return { modelProblem: `${message} ${remedy}` }
  }
}

/**
 * Keeps the user’s text out of the log. Errors without an HTTP status are logged, and their messages may quote the text. So a fault gets a
 * status, and any other error keeps only its stack frames.
 */
function withoutUserText(error: unknown): Error {
  if (error instanceof Fault) return statuses[error.code] ? error : new Fault('bad_request', error.message, { remedy: error.remedy })
  const defect = new Error('Drafting failed.')
  if (error instanceof Error) defect.stack = `${error.name}: ${defect.message}${error.stack?.slice(String(error).length) ?? ''}`
  return defect
}
