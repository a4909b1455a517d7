/** Makes the folder for data, and makes sure that it can be written. */
export function prepareHome(home: string): void

/** The process that has the folder, if one does; `task` unless it is a start. */
export function holderOf(home: string): { pid: number; task?: string } | undefined

/** Takes the folder for this process alone. @throws when another has it */
export function takeLock(home: string, task?: string): { release(): void }

/** Ports that parts had before, where they are free. */
export function rememberPorts(home: string): (part: string) => Promise<number>

/** The file that is there while a restore is not done. */
export function restoringIn(home: string): string
