import { createInterface } from 'node:readline/promises'

/** Asks a question at the terminal, and returns whether the answer is yes. With `yesAfterMs`, no answer in that time is a yes. */
export async function confirm(question: string, yesAfterMs?: number): Promise<boolean> {
  const readline = createInterface({ input: process.stdin, output: process.stderr })
  // Ctrl-C and Ctrl-D close the interface without an answer.
  const closed = new Promise<string>((resolve) => readline.once('close', () => resolve('')))
  const signal = yesAfterMs === undefined ? undefined : AbortSignal.timeout(yesAfterMs)
  const asked = readline.question(question, signal ? { signal } : {}).catch(() => (signal?.aborted ? 'yes' : ''))
  const answer = await Promise.race([asked, closed])
  readline.close()
  return /^y(es)?$/i.test(answer.trim())
}
