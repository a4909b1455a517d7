/** The address of the installation’s database that `dir` keeps; undefined where there is none. */
export function findPostgres(dir: string, port: number): string | undefined
