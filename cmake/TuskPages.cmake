# tusk_pages(TARGET FUNCTION file...): puts the files into the binary; std::span<const tusk::http::PageFile> FUNCTION() gives them
# (common/http/page_files.h). No step between the files and the browser: what is edited is what is served.
set(TUSK_PAGES_SCRIPT ${CMAKE_CURRENT_LIST_DIR}/embed_pages.cmake)
function(tusk_pages target function)
  set(out ${CMAKE_CURRENT_BINARY_DIR}/${function}.cc)
  list(TRANSFORM ARGN PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE files)
  add_custom_command(OUTPUT ${out}
    COMMAND ${CMAKE_COMMAND} -DOUT=${out} -DFUNCTION=${function} "-DFILES=${files}" -P ${TUSK_PAGES_SCRIPT}
    DEPENDS ${files} ${TUSK_PAGES_SCRIPT} VERBATIM COMMENT "pages ${function}")
  tusk_generated(${target} ${out})
endfunction()
