/** @typedef {{ time: string, level: string, message: string, stack?: string }} Entry one line of a structured log */

/** @param {string} line @returns {Entry | undefined} */
function read(line) {
  if (!line.startsWith('{"time":')) return undefined
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}

/** @param {string} message @param {string} level @returns {Entry} */
const entryOf = (message, level) => ({ time: new Date().toISOString(), level, message })

/** @param {Entry | undefined} entry */
const isRoutine = (entry) => entry?.level === 'info' || entry?.level === 'debug'

/** What was spelled out in JSON must not come back as codes that a terminal obeys. @param {string} text */
const printable = (text) =>
  text.replace(/(?![\t\n])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** A line as JSON, also one that Node.js or a library wrote. @param {string} line @param {string} level of such a one */
export const asJson = (line, level) => (read(line) ? line : JSON.stringify(entryOf(line, level)))

/** A line for people; undefined for routine, which would push out what went wrong. @param {string} line */
export function inWords(line, withRoutine = false) {
  const entry = read(line)
  if (!entry) return line
  return isRoutine(entry) && !withRoutine ? undefined : printable([entry.message, entry.stack].filter(Boolean).join('\n'))
}

const LABEL_WIDTH = 11

/** What the supervisor prints: words, or with `PHAT_LOG_FORMAT=json` lines for programs. @param {Record<string, string | undefined>} env */
export function openOutput(env, write = (/** @type {string} */ text) => void process.stdout.write(text)) {
  const isJson = env.PHAT_LOG_FORMAT === 'json'
  /** @param {string} part @param {Entry} entry */
  const json = (part, entry) => write(`${printable(JSON.stringify({ ...entry, part }))}\n`)
  /** Tells what became of a part. @param {string} part @param {string} text */
  const say = (part, text) => (isJson ? json(part, entryOf(text, 'notice')) : write(`${part.padEnd(LABEL_WIDTH)}${text}\n`))
  return {
    say,
    /** Hands on what a part says. @param {string} part @param {string} line */
    echo(part, line) {
      if (isJson) json(part, read(line) ?? entryOf(line, 'notice'))
      else for (const words of inWords(line, Boolean(env.PHAT_LOG_LEVEL))?.split('\n') ?? []) say(part, `| ${words}`)
    },
    /** Says something of the whole. @param {string} text */
    announce: (text) => (isJson ? say('supervisor', text) : write(`\n${text}\n\n`)),
    /** Says why the whole ends. @param {string} text */
    fail: (text) => (isJson ? json('supervisor', entryOf(text, 'error')) : console.error(`\n${text}\n`)),
  }
}
