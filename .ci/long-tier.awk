# Reads what go test -short -json has printed, and prints the arguments of go test for what that run has left undone: the tests
# that skipped anything, and those with the attribute tier=both, which do less under -short. Packages keep their order.
BEGIN { FS = "\"" }

function field(name, k) {
	for (k = 2; k < NF; k += 2) if ($k == name) return $(k + 2)
}

/"Action":"start"/ { started[++packages] = field("Package") }

/"Action":"skip".*"Test":|"Action":"attr".*"Key":"tier","Value":"both"/ {
	split(field("Test"), path, "/")
	if (!named[path[1]]++) tests = tests (tests ? "|" : "") path[1]
	undone[field("Package")] = 1
}

END {
	printf "-run '^(%s)'", tests
	for (k = 1; k <= packages; k++) if (started[k] in undone) printf " %s", started[k]
	print ""
}
