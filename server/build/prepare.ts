/**
 * The `prepare` script: runs after an install in a checkout, before packing, and for a git dependency.
 * package.json skips it where only the manifests exist, as in a Dockerfile’s install layer.
 */
import { relative } from 'node:path'

// A checkout runs from source, and after `npm ci --omit=dev` it has no build tools.
// `prepack` would be simpler, but npm does not run that for a git dependency.
const { npm_command: command = '', npm_config_local_prefix: project = '.' } = process.env
const isDependency = relative(project, '.') !== ''
if (isDependency || command === 'pack' || command === 'publish') await import('./buildPackage.ts')
