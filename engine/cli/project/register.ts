// The package’s entry point `phat-bricks/register`: `node --import phat-bricks/register` loads TypeScript as the command line does.
import { registerTypeScript } from '../deploying/typescript-hooks'

await registerTypeScript()
