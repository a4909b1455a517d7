import { workflowTexts } from './texts'

/** What a graph file takes. */
const MAX_TAGS = 20
const LONGEST = 40

/** Tags from a line with commas between them, each once; `problem` says what does not fit. */
export function readTags(text: string): { tags: string[]; problem: string | undefined } {
  const tags = [...new Set(text.split(',').map((tag) => tag.trim().replace(/\s+/g, ' ')))].filter(Boolean)
  const long = tags.find((tag) => tag.length > LONGEST)
  const texts = workflowTexts.edit
  return { tags, problem: long ? texts.longTag(long, LONGEST) : tags.length > MAX_TAGS ? texts.manyTags(MAX_TAGS) : undefined }
}
