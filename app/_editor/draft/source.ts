/** The source of a draft: a sentence, or the text of a job. A job may contain keys, so it is kept only in the page’s memory. */
export interface DraftSource {
  text: string
  fileName?: string
}

/** The file types that the file dialog accepts: graphs and jobs. */
export const IMPORT_FILES = '.json,.jsonc,.json5,.toml,.txt,application/json,text/plain'
