/** The command that makes a backup. Its file is named after a time, because the command refuses to overwrite an earlier backup. */
export const backupCommand = (atMs: number): string =>
  `npx --no-install phat backup phat-${new Date(atMs).toISOString().slice(0, 16).replace(':', '')}.backup`
