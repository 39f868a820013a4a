import { vi } from 'vitest'

// The client keeps state in its modules, so each test file gets fresh ones. Packages and shared/ stay loaded.
vi.resetModules()
