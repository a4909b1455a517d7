export { closeGap, type FileVault, type Keys, noteRestore, openVault, rotateSecretsKey } from './file-vault'
export { recoverSigner, signerOf } from './keys'
export { keyIdOf } from './sealing'
export { relayerKeyFromEnv, secretKeysFromEnv, secretsOf } from './secret-keys'
