/** Writes down which variables say where data and keys are, never what they say. */
export function noteVariables(home: string, env: Record<string, string | undefined>): void

/** The same for an engine. */
export function noteEngineVariables(home: string, env: Record<string, string | undefined>): void

/** Those that the last start or engine had, and `env` has not. */
export function missingVariables(home: string, env: Record<string, string | undefined>): string[]
