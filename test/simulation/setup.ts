// Vitest evaluates a setup file apart from the module that tests import, so this one only imports it.
import './world/globals.ts'
