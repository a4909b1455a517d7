/** Empty when the file is missing or damaged. */
export function readJson(file: string): Record<string, unknown>
