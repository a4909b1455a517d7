import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { Fault } from '../../../bricks/kit'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { draftText } from '../../importers'
import type { Draft, DraftedSource, Question } from '../../importers/draft'
import type { KnownSources, SourceResponse } from '../../importers/draft-sources'
import { withOpenQuestions } from '../../importers/notes'
import { withNearestTemplates } from '../../importers/sentence'
import { withSources } from '../../sdk/run/sources'
import { type Catalogue, newestBrick } from '../../workflow/compile/catalogue'
import { type Command, EXIT, UsageError } from '../command'
import { compileGraph } from '../compile-graph'
import { fetchRequest } from '../confirm/fetch-response'
import { readTemplates, templateFolder } from '../draft-templates'
import { readFrom } from '../read-graph'
import { quoteWord } from '../terminal/quote-word'
import { formatDiagnostic } from './compile'

/** `phat draft`: drafts a graph from a sentence or another product’s job, and prints the open questions. */
export const command: Command = {
  help: `phat draft "SENTENCE" | FILE [--answer ID=VALUE]… [--fetch] [--recipe] [-o OUT] [--json]

Drafts a workflow and prints it. Give a sentence, or a FILE with a Chainlink or Switchboard job or an n8n or Node-RED flow.
If a sentence matches no known kind of workflow, the three nearest templates are listed.
Drafting follows fixed rules, and sends no requests without --fetch. Assumptions, omissions and open questions go to standard error.
--answer   answer a question, or change an assumption; repeatable
--fetch    request each URL in the sentence. From the response, propose which value to read, its maximum age and its range.
           Without it, such a source is unconfirmed and has no guards. {secret:NAME} is the variable PHAT_SECRET_NAME.
--recipe   build a feed of a market price as the editor’s guide does, unless the text says when to run or write
-o, --out  write the workflow to OUT, with open questions as notes
--json     print {ok, from, graph, questions, chips, converted, notConverted, removed, sources, warnings, diagnostics}
Exit code 0: the workflow compiles, it writes or sends something, and no question is open. 1: there is something to answer or fix.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        answer: { type: 'string', multiple: true },
        fetch: { type: 'boolean' },
        recipe: { type: 'boolean' },
        out: { type: 'string', short: 'o' },
        json: { type: 'boolean' },
      },
    })
    const argument = positionals.join(' ')
    if (argument.trim() === '') throw new UsageError('Give a sentence, or the path of a job file.')
    if (values.out !== undefined && path.resolve(values.out) === path.resolve(argument))
      throw new UsageError('--out would overwrite the job file. Choose another path.')
    const answers = Object.fromEntries((values.answer ?? []).map(readAnswer))
    const catalogue = await loadWholeCatalogue()
    const draftOf = async (text: string, fileName?: string) => {
      const offline = draftText(text, { catalogue, answers, fileName, recipe: values.recipe })
      const known = values.fetch && offline.sources && (await fetchSources(offline.sources))
      return withSuggestedTemplates(known ? draftText(text, { catalogue, answers, known, recipe: values.recipe }) : offline, text)
    }
    const draft = isFile(argument)
      ? await readFrom(argument, (text) => draftOf(text, argument === '-' ? undefined : path.basename(argument)))
      : await draftOf(argument)
    const compiled = draft.graph && (await compileGraph(draft.graph))
    const diagnostics = compiled?.diagnostics ?? []
    const isIdle = compiled?.ok === true && hasNoEffects(draft, catalogue)
    const ok = compiled?.ok === true && !isIdle && draft.questions.length === 0 && draft.chips.every(({ problem }) => problem === undefined)
    const file = draft.graph && JSON.stringify(withOpenQuestions(draft.graph, draft.questions), null, 2)
    if (file && values.out !== undefined) await write(values.out, file)
    if (values.json) console.log(JSON.stringify({ ok, ...draft, diagnostics }))
    else {
      for (const line of [...formatDraft(draft), ...diagnostics.map(formatDiagnostic)]) console.error(line)
      if (!values.fetch && draft.sources) console.error('Add --fetch to read the sources, and to get their guards.')
      if (isIdle) console.error('The draft does nothing: it writes no value and sends no message. Add the missing steps in the editor.')
      if (!file) console.error('No workflow was drafted yet.')
      else if (values.out === undefined) console.log(file)
    }
    return ok ? EXIT.ok : EXIT.different
  },
}

/** Requests each source once. A failure becomes that source’s problem, so that the others are still drafted. */
async function fetchSources(sources: readonly DraftedSource[]): Promise<KnownSources> {
  const fetchOne = async ({ url }: DraftedSource): Promise<[string, SourceResponse]> => {
    try {
      return [url, { body: (await fetchRequest({ url }, undefined, (built, work) => withSources(built, { live: true }, work))).text }]
    } catch (error) {
      if (error instanceof Fault) return [url, { problem: `${error.message} ${error.remedy}` }]
      throw error
    }
  }
  return { responses: new Map(await Promise.all(sources.map(fetchOne))), nowMs: Date.now() }
}

/** Adds the nearest templates to a draft whose sentence matches no known kind of workflow. */
export async function withSuggestedTemplates(draft: Draft, text: string): Promise<Draft> {
  const folder = templateFolder()
  return folder && draft.from === 'sentence' && !draft.graph ? withNearestTemplates(draft, text, await readTemplates(folder)) : draft
}

/** Whether a draft has no brick that writes to a chain or sends anything. */
export const hasNoEffects = ({ graph }: Draft, catalogue: Catalogue): boolean =>
  !graph?.nodes.some(({ brick }) => ['settle', 'effect'].includes(newestBrick(catalogue, brick)?.kind ?? ''))

/** Whether the argument names a file, even a missing one. A chat command such as `/alert ETH 5000` is a sentence. */
export const isFile = (argument: string): boolean =>
  argument === '-' ||
  existsSync(argument) ||
  (!argument.includes('://') &&
    !/^\/[\w@-]+\s(?!.*\.[a-z]\w{2,4}$)/is.test(argument) &&
    /^[.~]{0,2}\/|\.(toml|json[c5]?|txt|ya?ml)$/i.test(argument))

function readAnswer(text: string): [string, string] {
  const at = text.indexOf('=')
  if (at < 1) throw new UsageError(`--answer takes ID=VALUE, not “${text}”.`)
  return [text.slice(0, at), text.slice(at + 1)]
}

const write = (file: string, text: string): Promise<void> =>
  writeFile(file, `${text}\n`).catch((cause: Error) => {
    throw new Fault('no_file', `${file} cannot be written: ${cause.message}`, { remedy: 'Check the path and its permissions.', cause })
  })

function formatDraft({ chips, converted, notConverted, removed, questions, sources = [], templates = [], warnings = [] }: Draft): string[] {
  const lists = {
    Settings: chips.map(
      ({ id, label, by, problem }) => `${id}: ${label}${by === 'assumed' ? ' (assumed)' : ''}${problem ? `. ${problem}` : ''}`,
    ),
    Sources: sources.flatMap(({ url, state, notes }) => [`${url} (${state})`, ...notes.map((note) => `  ${note}`)]),
    Converted: converted.map(({ what, became }) => `${what} → ${became}`),
    'Not converted': notConverted.map(({ what, why }) => `${what}: ${why}`),
    Removed: removed.map(({ what, secret }) => (secret === undefined ? what : `${what} → {secret:${secret}}`)),
    Warnings: warnings,
    'Nearest templates': templates.flatMap(({ slug, name, summary }) => [
      `${name}: ${summary}`,
      `  ${path.join(templateFolder() ?? '', `${slug}.json`)}`,
    ]),
    Questions: questions.flatMap(formatQuestion),
  }
  return Object.entries(lists).flatMap(([title, lines]) => (lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)]))
}

const formatQuestion = ({ id, text, problem, choices, typed }: Question): string[] => [
  problem === undefined ? text : `${text} ${problem}`,
  ...choices.map(({ label, value }) => `  --answer ${quoteWord(`${id}=${value}`)}  ${label}`),
  ...(typed ? [`  --answer ${quoteWord(`${id}=`)}…  ${typed.placeholder}`] : []),
]
