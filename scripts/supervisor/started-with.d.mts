/** Writes down which variables say where data and keys are, never what they say. */
export function noteVariables(home: string, env: Record<string, string | undefined>): void

/** Those that the last start had, and `env` has not. */
export function missingVariables(home: string, env: Record<string, string | undefined>): string[]
