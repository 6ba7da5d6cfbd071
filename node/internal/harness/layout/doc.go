// Package layout tests how the module's packages are arranged: who imports whom, and what a part may hold. It reads the source,
// and links none of it.
//
// The rule not to break: mend the code that a test here names, not the test.
package layout
