import { UsageError } from '../command'

/** Whether an argument is a link instead of a file. */
export const isLink = (text: string): boolean => /^https?:\/\//i.test(text)

/** Splits a proposal’s link into its installation’s URL and its id. @throws {UsageError} */
export function readProposalLink(link: string): { url: string; id: string } {
  const parsed = isLink(link) && URL.canParse(link) ? new URL(link) : undefined
  const [, basePath, id] = /^(.*)\/approve\/([\w-]+)\/?$/.exec(parsed?.pathname ?? '') ?? []
  if (!parsed || !id) throw new UsageError('Specify the proposal’s whole link, such as https://phat.example.com/approve/ID.')
  return { url: parsed.origin + basePath, id }
}
