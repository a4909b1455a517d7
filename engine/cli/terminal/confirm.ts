import { createInterface } from 'node:readline/promises'

/** Asks a question at the terminal, and returns whether the answer is yes. */
export async function confirm(question: string): Promise<boolean> {
  const readline = createInterface({ input: process.stdin, output: process.stderr })
  // Ctrl-C and Ctrl-D close the interface without an answer.
  const closed = new Promise<string>((resolve) => readline.once('close', () => resolve('')))
  const answer = await Promise.race([readline.question(question).catch(() => ''), closed])
  readline.close()
  return /^y(es)?$/i.test(answer.trim())
}
